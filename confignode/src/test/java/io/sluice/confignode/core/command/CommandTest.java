package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.NOW_MS;
import static io.sluice.confignode.core.command.Images.after;
import static io.sluice.confignode.core.command.Images.create;
import static io.sluice.confignode.core.command.Images.database;
import static io.sluice.confignode.core.command.Images.end;
import static io.sluice.confignode.core.command.Images.ids;
import static io.sluice.confignode.core.command.Images.procedure;
import static io.sluice.confignode.core.command.PipeStages.CLUSTER;
import static io.sluice.confignode.core.command.PipeStages.CREATING;
import static io.sluice.confignode.core.command.PipeStages.DROPPED;
import static io.sluice.confignode.core.command.PipeStages.DROPPING;
import static io.sluice.confignode.core.command.PipeStages.RUNNING;
import static io.sluice.confignode.core.command.PipeStages.STARTING;
import static io.sluice.confignode.core.command.PipeStages.STOPPED;
import static io.sluice.confignode.core.command.PipeStages.WITH_DATABASE;
import static io.sluice.confignode.core.command.PipeStages.WITH_SINK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CommandTest {
  @Test
  void nodeIdsCountUpOverBothKinds() {
    ClusterImage image = Images.cluster(2);
    assertThat(image.nodes().configNodes()).containsOnlyKeys(0);
    assertThat(image.nodes().dataNodes()).containsOnlyKeys(1, 2);
    image =
        after(
            image,
            new NodeCommand.RegisterConfigNode(
                "edge",
                Optional.empty(),
                new ConfigNodeMember(-1, new HostPort("h", 1), new HostPort("h", 2)),
                List.of(0)));
    assertThat(image.nodes().configNodes()).containsOnlyKeys(0, 3);
  }

  @Test
  void severalDataNodesMayHaveTheWildcardAsTheirClientAddress() {
    ClusterImage image = CLUSTER;
    for (String host : List.of("a", "b")) {
      var node =
          new DataNodeMember(
              NodeCommand.NO_ID,
              new HostPort("0.0.0.0", 6667),
              new HostPort(host, 1),
              new HostPort(host, 2));
      image = after(image, new NodeCommand.RegisterDataNode("edge", Optional.empty(), node));
    }
    assertThat(image.nodes().dataNodes()).containsOnlyKeys(1, 2, 3, 4);
  }

  @Test
  void aJoinWhoseAnswerWasLostGetsTheSameId() {
    assertThat(after(CLUSTER, Images.join("edge", 1)).nodes().dataNodes()).containsOnlyKeys(1, 2);
    var joining =
        new NodeCommand.RegisterConfigNode(
            "edge",
            Optional.empty(),
            new ConfigNodeMember(-1, new HostPort("h", 1), new HostPort("h", 2)),
            List.of(0));
    assertThat(after(CLUSTER, joining, joining).nodes().configNodes()).containsOnlyKeys(0, 3);
  }

  @Test
  void anEmptiedConfigNodeThatIsAMemberIsNotTakenForItself() {
    var joining =
        new NodeCommand.RegisterConfigNode(
            "edge",
            Optional.empty(),
            new ConfigNodeMember(-1, new HostPort("127.0.0.1", 10710), new HostPort("h", 10720)),
            List.of(0));
    assertThat(catchThrowableOfType(StatusException.class, () -> joining.decide(CLUSTER, NOW_MS)))
        .hasMessageContaining("ConfigNode 0 is already registered with these addresses");
  }

  @Test
  void aRestartedDataNodeMayListenElsewhere() {
    ClusterImage image =
        after(
            CLUSTER,
            new NodeCommand.RegisterDataNode(
                "edge", Optional.of(Images.CLUSTER), Images.dataNode(1, 50)));
    assertThat(image.nodes().dataNodes().get(1).internal().port()).isEqualTo(10780);
    assertThat(image.catalogVersion()).isGreaterThan(CLUSTER.catalogVersion());
  }

  @Test
  void aDatabaseGetsARegionPerNodeAndARecreatedOneAHigherGeneration() {
    Database first = WITH_DATABASE.databases().databases().get("root.a.b");
    assertThat(first.regionIds()).containsExactly(0, 1);
    assertThat(WITH_DATABASE.databases().regions().get(1).replicas()).containsExactly(2);
    ClusterImage image =
        after(
            WITH_DATABASE,
            new DatabaseCommand.DeleteDatabases(List.of("root.a.b")),
            database("root.a.b", 1));
    Database second = image.databases().databases().get("root.a.b");
    assertThat(second.generation()).isGreaterThan(first.generation());
    assertThat(second.regionIds()).containsExactly(2);
    assertThat(image.databases().liveRegions()).extracting(Region::id).containsExactly(2);
    assertThat(image.databases().unfinishedRegions()).hasSize(3);
  }

  @Test
  void aTimeToLiveIsTheDatabasesAndGoesWithIt() throws StatusException {
    var set = new DatabaseCommand.SetTtl("root.a.b", 1_000);
    ClusterImage image = after(WITH_DATABASE, set);
    assertThat(image.databases().databases().get("root.a.b").ttlMs()).isEqualTo(1_000);
    assertThat(image.catalogVersion()).isGreaterThan(WITH_DATABASE.catalogVersion());
    assertThat(set.decide(image, NOW_MS)).isEmpty();
    ClusterImage unset = after(image, new DatabaseCommand.SetTtl("root.a.b", Database.NO_TTL));
    assertThat(unset.databases()).isEqualTo(WITH_DATABASE.databases());
    ClusterImage again =
        after(
            image,
            new DatabaseCommand.DeleteDatabases(List.of("root.a.b")),
            database("root.a.b", 1));
    assertThat(again.databases().databases().get("root.a.b").ttlMs()).isEqualTo(Database.NO_TTL);
  }

  @Test
  void aDatabaseIsNeverThereWithoutTheTimeToLiveItIsMadeWith() throws StatusException {
    var plain = database("root.c", 1);
    var create =
        new DatabaseCommand.CreateDatabase(
            "root.c",
            false,
            1,
            plain.dataNodes(),
            Map.of(),
            plain.regionUuids(),
            List.of(),
            Map.of(),
            7);
    assertThat(create.decide(CLUSTER, NOW_MS)).hasSize(plain.decide(CLUSTER, NOW_MS).size() + 1);
    assertThat(after(CLUSTER, create).databases().databases().get("root.c").ttlMs()).isEqualTo(7);
  }

  @Test
  void aTimeToLiveIsSetForEveryDatabaseThatMatches() throws StatusException {
    ClusterImage image = after(WITH_DATABASE, database("root.c", 1));
    ClusterImage all = after(image, new DatabaseCommand.SetTtl("root.**", 7));
    assertThat(all.databases().databases().values())
        .extracting(Database::ttlMs)
        .containsExactly(7L, 7L);
    ClusterImage one = after(all, new DatabaseCommand.SetTtl("root.a.*", Database.NO_TTL));
    assertThat(one.databases().databases().get("root.a.b").ttlMs()).isEqualTo(Database.NO_TTL);
    assertThat(one.databases().databases().get("root.c").ttlMs()).isEqualTo(7);
  }

  @Test
  void anotherCreateIfNotExistsChangesNothing() throws StatusException {
    var again =
        new DatabaseCommand.CreateDatabase("root.a.b", true, 1, List.of(), Map.of(), List.of());
    assertThat(again.decide(WITH_DATABASE, NOW_MS)).isEmpty();
  }

  @Test
  void aDrainingRegionIsKnownUntilItsNodeConfirms() {
    ClusterImage image =
        after(WITH_DATABASE, new DatabaseCommand.DeleteDatabases(List.of("root.a.b")));
    // A late confirmation of the making is not one of the removal.
    image = after(image, new DatabaseCommand.ConfirmRegion(0, 1, Region.Phase.LIVE));
    assertThat(image.databases().regions()).containsOnlyKeys(0, 1);
    image = after(image, new DatabaseCommand.ConfirmRegion(0, 1, Region.Phase.DRAINING));
    assertThat(image.databases().regions()).containsOnlyKeys(1);
  }

  @Test
  void aPipeIsShownOnlyOnceItsCreateIsDone() {
    assertThat(CREATING.pipes().pipe("p")).isPresent();
    assertThat(CREATING.pipes().shownPipes()).isEmpty();
    assertThat(STOPPED.pipes().shownPipes())
        .extracting(Pipe::status)
        .containsExactly(Pipe.Status.STOP);
    assertThat(after(CREATING, end(CREATING, false)).pipes().pipes()).isEmpty();
  }

  @Test
  void eachStepRaisesTheVersionThatThePipeCarries() {
    for (List<ClusterImage> step :
        List.of(
            List.of(WITH_SINK, CREATING),
            List.of(CREATING, STOPPED),
            List.of(STOPPED, STARTING),
            List.of(STARTING, RUNNING),
            List.of(RUNNING, DROPPING),
            List.of(DROPPING, DROPPED))) {
      long before = step.get(0).pipes().version();
      assertThat(step.get(1).pipes().version()).isGreaterThan(before);
      assertThat(step.get(1).pipes().pipe("p").orElseThrow().changedAt())
          .isEqualTo(step.get(1).pipes().version());
    }
  }

  /** Otherwise DataNodes would not fetch the table again, and go on as before. */
  @Test
  void anAlteredSinkKeepsTheRestAndRaisesTheVersionOfItsPipes() {
    var limit =
        new SinkOptions.Change(
            Optional.empty(),
            Optional.of(5_000L),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            LinkAttributes.NONE);
    var packed =
        new SinkOptions.Change(
            Optional.empty(),
            Optional.empty(),
            Optional.of(Compression.LZ4),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            LinkAttributes.NONE);
    ClusterImage altered =
        after(
            RUNNING,
            new PipeSinkCommand.AlterPipeSink("demo", limit),
            new PipeSinkCommand.AlterPipeSink("demo", packed));
    assertThat(altered.pipes().sinks().get("demo").options())
        .isEqualTo(new SinkOptions(Optional.empty(), 5_000, Compression.LZ4));
    assertThat(altered.pipes().version()).isEqualTo(RUNNING.pipes().version() + 2);
    Pipe pipe = altered.pipes().pipe("p").orElseThrow();
    assertThat(pipe.changedAt()).isEqualTo(altered.pipes().version());
    assertThat(pipe.status()).isEqualTo(Pipe.Status.RUNNING);
  }

  @Test
  void aFailedStartLeavesThePipeAsItWas() {
    var undo = new PipeCommand.TurnToUndo(procedure(STARTING).id(), ids(1));
    ClusterImage undoing = after(STARTING, undo);
    assertThat(procedure(undoing).step()).isEqualTo(PipeProcedure.Step.UNDOING);
    assertThat(procedure(undoing).done()).containsExactly(1);
    ClusterImage ended = after(undoing, end(undoing, false));
    assertThat(ended.pipes().pipe("p").orElseThrow().status()).isEqualTo(Pipe.Status.STOP);
    assertThat(ended.pipes().procedures()).isEmpty();

    ClusterImage again = after(RUNNING, new PipeCommand.Begin(new PipeRequest.Start("p"), ids(1)));
    assertThat(after(again, end(again, false)).pipes().pipe("p").orElseThrow().status())
        .isEqualTo(Pipe.Status.RUNNING);
  }

  @Test
  void aPipeShipsNothingFromTheBeginningOfItsDrop() {
    assertThat(DROPPING.pipes().pipe("p").orElseThrow().status()).isEqualTo(Pipe.Status.DROP);
    assertThat(DROPPED.pipes().pipe("p").orElseThrow().status()).isEqualTo(Pipe.Status.DROP);
    assertThat(after(DROPPING, end(DROPPING, true)).pipes().pipes()).isEmpty();
  }

  @Test
  void endingTwiceChangesNothing() throws StatusException {
    assertThat(end(STARTING, true).decide(RUNNING, NOW_MS)).isEmpty();
    assertThat(new PipeCommand.TurnToUndo(procedure(STARTING).id(), ids(1)).decide(RUNNING, NOW_MS))
        .isEmpty();
  }

  @Test
  void aRecreatedPipeHasAHigherNumber() {
    ClusterImage gone = after(DROPPING, end(DROPPING, true));
    ClusterImage again = after(gone, create("p", "demo"));
    assertThat(again.pipes().pipe("p").orElseThrow().number())
        .isGreaterThan(RUNNING.pipes().pipe("p").orElseThrow().number());
  }

  @Test
  void usersAreMadeChangedAndDropped() {
    ClusterImage image = after(CLUSTER, new UserCommand.CreateUser(Images.user("ann", 1), false));
    assertThat(image.catalogVersion()).isGreaterThan(CLUSTER.catalogVersion());
    ClusterImage changed = after(image, new UserCommand.SetPassword(Images.user("ann", 2)));
    assertThat(changed.users().users().get("ann")).isEqualTo(Images.user("ann", 2));
    ClusterImage rooted = after(changed, new UserCommand.SetPassword(Images.user("root", 3)));
    assertThat(rooted.users().users()).containsOnlyKeys("ann", "root");
    ClusterImage dropped = after(rooted, new UserCommand.DropUser("ann"));
    assertThat(dropped.users().users()).containsOnlyKeys("root");
    assertThat(dropped.catalogVersion()).isGreaterThan(rooted.catalogVersion());
  }

  /** A full node is passed over as long as others have room for every replica. */
  @Test
  void regionsGoWhereThereIsRoom() throws Exception {
    var create =
        new DatabaseCommand.CreateDatabase(
            "root.x",
            false,
            1,
            List.of(1, 2),
            Map.of(1, 0, 2, 2),
            List.of(new UUID(5, 1), new UUID(5, 2)));
    ClusterImage after = after(Images.cluster(2), create);
    assertThat(after.databases().liveRegions())
        .extracting(Region::replicas)
        .containsExactly(List.of(2), List.of(2));
  }
}
