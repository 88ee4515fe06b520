package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static io.sluice.confignode.core.command.Images.cluster;
import static io.sluice.confignode.core.command.Images.made;
import static io.sluice.confignode.core.command.Images.running;
import static io.sluice.confignode.core.command.Images.sharing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Many databases in few logs. Bugs put back and seen here: a log for each database, regions left
 * behind when their log moves, a region that stays on a newcomer after its database was dropped.
 */
class SharedLogCommandTest {
  private static final ClusterImage THREE = cluster(3);

  /** Logs 0 to 2, then a region in each for every database. */
  private static ClusterImage databases(int count, int factor) {
    ClusterImage image = THREE;
    for (int i = 0; i < count; i++) {
      image = after(image, sharing("root.d" + i, factor, 1, 2, 3));
    }
    return made(image);
  }

  private static Region region(ClusterImage image, int id) {
    return image.databases().regions().get(id);
  }

  /** The change of the log is done, and so are the deletions it left. */
  private static ClusterImage changed(ClusterImage start, int log) {
    ClusterImage image = start;
    while (image.databases().changes().containsKey(log)) {
      image = after(image, new RegionCommand.Advance(image.databases().changes().get(log)));
    }
    return image;
  }

  @Test
  void manyDatabasesShareALogForEachDataNode() {
    ClusterImage image = databases(40, 1);
    assertThat(image.databases().logs()).hasSize(3).allMatch(Region::sharedLog);
    assertThat(image.databases().liveRegions())
        .hasSize(120)
        .allSatisfy(
            region -> {
              assertThat(region.replicas()).isEqualTo(region(image, region.log()).replicas());
              assertThat(region.unconfirmed()).isEmpty();
            });
    Map<Integer, Integer> regionsIn = new HashMap<>();
    image.databases().liveRegions().forEach(r -> regionsIn.merge(r.log(), 1, Integer::sum));
    assertThat(regionsIn.values()).containsOnly(40);
    Database first = image.databases().databases().get("root.d0");
    assertThat(first.regionIds()).containsExactly(3, 4, 5);
  }

  /** The numbers of shared logs are in no answer to SHOW REGIONS. */
  @Test
  void aDataNodeThatCannotLeaveIsToldOfByItsRegions() {
    ClusterImage image = databases(5, 3);
    assertThatThrownBy(
            () -> new RemovalCommand.RemoveDataNode(1, Images.running(1, 2, 3)).decide(image, 0))
        .hasMessageContaining(
            "regions [3, 4, 5, 6, 7, 8, 9, 10, 11, 12] and 5 more need 3 other Running DataNodes");
  }

  /** Only the first one has to wait for DataNodes. */
  @Test
  void theNextDatabaseIsOneDecision() throws StatusException {
    ClusterImage image = databases(1, 3);
    List<MetadataRecord> records = sharing("root.next", 3, 1, 2, 3).decide(image, 0);
    assertThat(records).hasSize(4);
    assertThat(image.replay(records).databases().unfinishedRegions()).isEmpty();
  }

  @Test
  void aLogOnANodeThatIsDownGetsNoNewRegion() {
    ClusterImage image = databases(1, 1);
    ClusterImage next = after(image, sharing("root.next", 1, 1, 2));
    assertThat(next.databases().databases().get("root.next").regionIds())
        .allSatisfy(id -> assertThat(region(next, id).replicas()).isSubsetOf(1, 2));
    assertThat(next.databases().logs()).hasSize(3);
    assertThat(after(next, sharing("root.two", 2, 1, 2)).databases().logs()).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aDatabaseCreatedAtAnyStepOfARemovalAddsNoLog(int factor) {
    ClusterImage image = made(after(cluster(4), sharing("root.first", factor, 1, 2, 3, 4)));
    RegionCommand.Nodes nodes = Images.running(1, 2, 3, 4);
    image = after(image, new RemovalCommand.RemoveDataNode(1, nodes));
    for (int step = 0; !RemovalCommand.ready(image, 1); step++) {
      image = after(image, sharing("root.d" + step, factor, 2, 3, 4));
      assertThat(image.databases().logs()).as("step %d", step).hasSize(4);
      Optional<RegionChange> change = image.databases().changes().values().stream().findFirst();
      image =
          after(
              image,
              change.isPresent()
                  ? new RegionCommand.Advance(change.get())
                  : Images.drains(image, nodes).get(0));
    }
  }

  @Test
  void aDatabaseCreatedWhileANodeIsDownAddsALogOnlyIfNoneIsAvailable() {
    ClusterImage four = made(after(cluster(4), sharing("root.first", 3, 1, 2, 3, 4)));
    assertThat(after(four, sharing("root.next", 3, 2, 3, 4)).databases().logs()).hasSize(4);
    ClusterImage one = made(after(THREE, sharing("root.first", 1, 1)));
    assertThat(after(one, sharing("root.next", 1, 2)).databases().logs()).hasSize(2);
  }

  private static ClusterImage byDefault(ClusterImage image, String name, Integer... running) {
    return after(image, new CreateDefaultDatabase(sharing(name, 0, running)));
  }

  private static List<Integer> replicaCounts(ClusterImage image, String name) {
    return image.databases().databases().get(name).regionIds().stream()
        .map(id -> region(image, id).replicas().size())
        .toList();
  }

  @Test
  void theDefaultIsThreeReplicasIfTheClusterHasThreeDataNodes() {
    assertThat(replicaCounts(byDefault(cluster(2), "root.a", 1, 2), "root.a")).containsOnly(1);
    ClusterImage three = made(byDefault(THREE, "root.a", 1, 2, 3));
    assertThat(replicaCounts(three, "root.a")).containsOnly(3);
    assertThat(replicaCounts(byDefault(three, "root.b", 1, 3), "root.b")).containsOnly(3);
  }

  @Test
  void theFirstDatabaseGetsItsOtherReplicasLaterWhileADataNodeIsDown() {
    ClusterImage image = byDefault(THREE, "root.a", 1, 3);
    assertThat(replicaCounts(image, "root.a")).containsOnly(1);
    assertThat(image.databases().databases().get("root.a").replicationFactor()).isEqualTo(3);
    assertThat(image.balance().resizing().keySet()).containsExactly("root.a");
  }

  @Test
  void aDatabaseIsMadeWhileAMajorityOfEachLogIsUp() {
    ClusterImage next = after(databases(1, 3), sharing("root.next", 3, 1, 3));
    assertThat(next.databases().logs()).hasSize(3);
    assertThat(next.databases().databases().get("root.next").regionIds())
        .hasSize(2)
        .allSatisfy(id -> assertThat(region(next, id).replicas()).hasSize(3));
    String tooFew = "database root.next needs 3 Running DataNodes for data_replication_factor 3, ";
    assertThatThrownBy(() -> sharing("root.next", 3, 3).decide(databases(1, 3), 0))
        .hasMessage(tooFew + "1 is there");
    assertThatThrownBy(() -> sharing("root.next", 3, 1, 3).decide(databases(1, 1), 0))
        .hasMessage(tooFew + "2 are there");
    assertThatThrownBy(() -> sharing("root.next", 2, 1).decide(databases(1, 2), 0))
        .hasMessageStartingWith("database root.next needs 2 Running DataNodes");
  }

  @Test
  void aMajorityDoesWhereAnotherDataNodeHasNoRoomForANewLog() {
    ClusterImage joined = after(databases(1, 3), Images.join("edge", 3));
    ClusterImage next = after(joined, full("root.next", 3, Map.of(1, 9, 2, 9, 4, 0)));
    assertThat(next.databases().logs()).hasSize(3);
    assertThat(next.databases().databases().get("root.next").regionIds()).hasSize(3);
  }

  @Test
  void withoutRoomForMoreLogsThoseThereAreServe() {
    ClusterImage image = databases(1, 1);
    DatabaseCommand.CreateDatabase full = full("root.next", 1, Map.of(1, 1, 2, 1, 3, 1, 4, 0));
    ClusterImage joined = after(image, Images.join("edge", 3));
    ClusterImage next = after(joined, full);
    assertThat(next.databases().logs()).hasSize(3);
    assertThat(next.databases().databases().get("root.next").regionIds()).hasSize(4);
    assertThatThrownBy(
            () -> full("root.next", 1, Map.of(1, 0, 2, 0, 3, 0, 4, 0)).decide(cluster(4), 0))
        .hasMessageStartingWith("no room for the regions of database root.next");
  }

  /**
   * @param max replicas that each Running DataNode may hold
   */
  private static DatabaseCommand.CreateDatabase full(
      String name, int factor, Map<Integer, Integer> max) {
    Integer[] nodes = new TreeSet<>(max.keySet()).toArray(Integer[]::new);
    DatabaseCommand.CreateDatabase any = sharing(name, factor, nodes);
    return new DatabaseCommand.CreateDatabase(
        name,
        false,
        factor,
        any.dataNodes(),
        max,
        any.regionUuids(),
        any.logUuids(),
        Map.of(),
        Database.NO_TTL);
  }

  @Test
  void allRegionsMoveWithTheirLog() {
    ClusterImage image = databases(2, 1);
    Region moved = region(image, 3);
    int from = moved.replicas().get(0);
    int to = from == 1 ? 2 : 1;
    image = after(image, new RegionCommand.Migrate(3, from, to, running(1, 2, 3)));
    assertThat(image.databases().changes()).containsOnlyKeys(moved.log());
    int neighbour = moved.id() + 3;
    assertThat(region(image, neighbour).log()).isEqualTo(moved.log());
    ClusterImage again =
        after(image, new RegionCommand.Migrate(neighbour, from, to, running(1, 2, 3)));
    assertThat(again.databases()).as("MIGRATE REGION 3, 6").isEqualTo(image.databases());
    image = changed(image, moved.log());
    for (Region region : image.databases().liveRegions()) {
      assertThat(region.replicas().contains(to)).isEqualTo(region.replicas().equals(List.of(to)));
      if (region.log() == moved.log()) {
        assertThat(region.replicas()).containsExactly(to);
      }
    }
    assertThat(image.databases().stale())
        .containsExactly(new StaleReplica(region(image, moved.log()).uuid(), from));
  }

  @Test
  void aDataNodeOfAnOlderReleaseGetsNoSharedLog() {
    ClusterImage image = after(databases(1, 1), Images.join("edge", 3));
    int from = region(image, 3).replicas().get(0);
    RegionCommand.Nodes known =
        new RegionCommand.Nodes(
            Images.ids(1, 2, 3, 4), Images.ids(1, 2, 3, 4), Images.ids(1, 2, 3));
    assertThatThrownBy(() -> new RegionCommand.Migrate(3, from, 4, known).decide(image, 0))
        .hasMessage(
            "DataNode 4 runs version 0.1.0, which cannot hold the shared log of region 3."
                + " Upgrade the node first.");
    ClusterImage leaving = after(image, new RemovalCommand.RemoveDataNode(from, known));
    assertThat(Images.drains(leaving, known))
        .singleElement()
        .satisfies(move -> assertThat(((RegionCommand.Migrate) move).to()).isNotIn(from, 4));
  }

  /** It copies whatever the others have not removed yet. */
  @Test
  void whoJoinsALogRemovesWhatTheOthersRemove() {
    ClusterImage image = databases(1, 1);
    Region region = region(image, 3);
    int from = region.replicas().get(0);
    int to = from == 1 ? 2 : 1;
    RegionCommand.Migrate move = new RegionCommand.Migrate(3, from, to, running(1, 2, 3));
    DatabaseCommand.DeleteDatabases drop = new DatabaseCommand.DeleteDatabases(List.of("root.d0"));
    ClusterImage movedFirst = after(image, move, drop);
    assertThat(region(movedFirst, 3).unconfirmed()).containsExactlyInAnyOrder(from, to);
    assertThat(movedFirst.databases().changes()).containsOnlyKeys(region.log());
    ClusterImage droppedFirst = after(after(image, sharing("root.e", 1, 1, 2, 3)), drop);
    int neighbour =
        droppedFirst.databases().liveRegions().stream()
            .filter(other -> other.log() == region.log())
            .findFirst()
            .orElseThrow()
            .id();
    ClusterImage moved =
        after(droppedFirst, new RegionCommand.Migrate(neighbour, from, to, running(1, 2, 3)));
    assertThat(region(moved, 3).unconfirmed()).containsExactlyInAnyOrder(from, to);
  }

  @Test
  void aDroppedDatabaseLeavesItsLogsToTheOthers() {
    ClusterImage image = databases(2, 3);
    image = after(image, new DatabaseCommand.DeleteDatabases(List.of("root.d0")));
    assertThat(image.databases().unfinishedRegions()).hasSize(3);
    image = made(image);
    assertThat(image.databases().regions()).hasSize(6);
    assertThat(image.databases().logs()).hasSize(3);
    assertThat(image.databases().liveRegions()).hasSize(3);
  }
}
