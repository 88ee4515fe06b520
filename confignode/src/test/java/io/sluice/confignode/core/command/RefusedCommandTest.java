package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.NOW_MS;
import static io.sluice.confignode.core.command.Images.after;
import static io.sluice.confignode.core.command.Images.create;
import static io.sluice.confignode.core.command.Images.database;
import static io.sluice.confignode.core.command.Images.ids;
import static io.sluice.confignode.core.command.Images.sink;
import static io.sluice.confignode.core.command.PipeStages.CLUSTER;
import static io.sluice.confignode.core.command.PipeStages.CREATING;
import static io.sluice.confignode.core.command.PipeStages.DROPPED;
import static io.sluice.confignode.core.command.PipeStages.RUNNING;
import static io.sluice.confignode.core.command.PipeStages.STARTING;
import static io.sluice.confignode.core.command.PipeStages.STOPPED;
import static io.sluice.confignode.core.command.PipeStages.WITH_DATABASE;
import static io.sluice.confignode.core.command.PipeStages.WITH_SINK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.SinkOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What commands refuse, with code and text. */
class RefusedCommandTest {
  static Stream<Arguments> refusals() {
    UUID other = UUID.randomUUID();
    return Stream.of(
        refused(
            ClusterImage.EMPTY,
            Images.join("edge", 0),
            303,
            "The cluster is not initialized yet. Try again."),
        refused(
            CLUSTER,
            Images.join("cloud", 7),
            303,
            "cluster_name is cloud on this node and edge in the cluster it wants to join."
                + " Use the same name, or specify other seed ConfigNodes."),
        refused(
            CLUSTER,
            new NodeCommand.RegisterDataNode("edge", Optional.of(other), Images.dataNode(1, 0)),
            303,
            "This node's data directory belongs to cluster "
                + other
                + ", but the ConfigNode belongs to cluster "
                + Images.CLUSTER
                + " (edge). Start the node with another data directory or other seed ConfigNodes."),
        refused(
            CLUSTER,
            new NodeCommand.RegisterDataNode("edge", Optional.empty(), Images.dataNode(9, 9)),
            303,
            "DataNode 9 is not known to this cluster: the ConfigNodes' metadata is older than this"
                + " node. Restore a newer cn_system_dir, or start this node with an empty"
                + " directory. See docs/operate/recovery.md."),
        refused(
            WITH_DATABASE,
            Images.join("edge", 0),
            303,
            "DataNode 1 is already registered with these addresses (client 127.0.0.1:6667,"
                + " internal 127.0.0.1:10730). Start that node with its own data directory, or"
                + " choose other ports. If its directory is lost, run REMOVE DATANODE 1 first."),
        refused(
            WITH_DATABASE,
            database("root.a.b", 1),
            501,
            "root.a.b has already been created as database"),
        refused(
            WITH_DATABASE,
            database("root.a", 1),
            501,
            "some children of root.a have already been created as database"),
        refused(
            WITH_DATABASE,
            database("root.a.b.c", 1),
            501,
            "root.a.b has already been created as database"),
        refused(
            CLUSTER,
            new DatabaseCommand.CreateDatabase(
                "root.x", false, 3, List.of(1), Map.of(), List.of(other)),
            301,
            "database root.x needs 3 Running DataNodes for data_replication_factor 3, 1 is there"),
        refused(
            CLUSTER,
            new DatabaseCommand.CreateDatabase(
                "root.x", false, 4, List.of(1), Map.of(), List.of(other)),
            303,
            "data_replication_factor is 4: it must be from 1 to 3"),
        refused(
            CLUSTER,
            new DatabaseCommand.CreateDatabase(
                "root.x", false, 0, List.of(1), Map.of(), List.of(other)),
            303,
            "data_replication_factor is 0: it must be from 1 to 3"),
        refused(
            CLUSTER,
            database("root.x"),
            301,
            "Cannot create database root.x because no DataNode is Running. Start a DataNode"
                + " first."),
        refused(
            WITH_DATABASE,
            new DatabaseCommand.CreateDatabase(
                "root.x", false, 1, List.of(1), Map.of(1, 1), List.of(other)),
            301,
            "no room for the regions of database root.x: by its memory DataNode 1 holds at most 1"
                + " region replicas; drop databases, add DataNodes, or start them with more memory"
                + " (SLUICE_HEAP, SLUICE_DIRECT)"),
        refused(
            WITH_DATABASE,
            new DatabaseCommand.DeleteDatabases(List.of("root.a.b", "root.nosuch")),
            508,
            "Path [root.nosuch] does not exist"),
        refused(
            WITH_DATABASE,
            new DatabaseCommand.SetTtl("root.nosuch", 1),
            500,
            "Path [root.nosuch] does not exist"),
        refused(
            WITH_DATABASE,
            new DatabaseCommand.SetTtl("root.a.b", -1),
            303,
            "TTL must be more than 0 ms"),
        refused(WITH_SINK, sink("demo"), 1106, "PIPESINK [demo] already exists in IoTDB."),
        refused(
            WITH_SINK,
            new PipeSinkCommand.CreatePipeSink("k", "Kafka", "127.0.0.1", 1),
            1106,
            "PIPESINK type Kafka is not supported, only IoTDB is"),
        refused(
            WITH_SINK,
            sink(""),
            1106,
            "the name of a PIPESINK must have 1 to 60000 bytes, but this one has 0"),
        refused(
            WITH_SINK, new PipeSinkCommand.DropPipeSink("x"), 1106, "PIPESINK [x] does not exist"),
        refused(
            STOPPED,
            new PipeSinkCommand.DropPipeSink("demo"),
            1106,
            "Can not drop PIPESINK [demo], because PIPE [p] is using it."),
        refused(
            CREATING,
            new PipeSinkCommand.DropPipeSink("demo"),
            1106,
            "Can not drop PIPESINK [demo], because PIPE [p] is using it."),
        refused(
            WITH_SINK,
            new PipeSinkCommand.AlterPipeSink("x", SinkOptions.Change.NONE),
            1106,
            "PIPESINK [x] does not exist"),
        refused(
            CREATING,
            new PipeSinkCommand.AlterPipeSink("demo", SinkOptions.Change.NONE),
            1106,
            "PIPE [p] has another statement under way, please retry."),
        refused(WITH_SINK, create("p", "nosuch"), 1107, "PIPESINK [nosuch] does not exist"),
        refused(
            STOPPED, create("p", "demo"), 1107, "PIPE [p] is STOP, please retry after drop it."),
        refused(
            RUNNING, create("p", "demo"), 1107, "PIPE [p] is RUNNING, please retry after drop it."),
        refused(
            DROPPED, create("p", "demo"), 1107, "PIPE [p] is DROP, please retry after drop it."),
        refused(
            DROPPED,
            new PipeCommand.Begin(new PipeRequest.Start("p"), ids(1)),
            1107,
            "PIPE [p] has been dropped and cannot be started again."),
        refused(
            DROPPED,
            new PipeCommand.Begin(new PipeRequest.Stop("p"), ids(1)),
            1107,
            "PIPE [p] has been dropped and cannot be stopped again."),
        refused(
            WITH_SINK,
            new PipeCommand.Begin(new PipeRequest.Start("p"), ids(1)),
            1107,
            "PIPE [p] does not exist"),
        refused(
            STARTING,
            new PipeCommand.Begin(new PipeRequest.Drop("p"), ids(1)),
            1107,
            "PIPE [p] has another statement under way, please retry."));
  }

  private static Arguments refused(ClusterImage image, Command command, int code, String text) {
    return Arguments.of(image, command, code, text);
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusesWithCodeAndText(ClusterImage image, Command command, int code, String text) {
    StatusException refusal =
        catchThrowableOfType(StatusException.class, () -> command.decide(image, NOW_MS));
    assertThat(refusal).hasMessage(text);
    assertThat(refusal.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "root,false", "rooted.a,false", "root.,false", "root..a,false", "root.*,false",
    "root.a*,false", "root.**,false", "root.`a,false", "root.1,false", "root.a b,false",
    "root.a,true", "root.a.b-c,true", "root.`a.b*`,true", "root.温度,true"
  })
  void checksDatabaseNames(String name, boolean legal) {
    StatusException refusal =
        catchThrowableOfType(
            StatusException.class, () -> database(name, 1).decide(CLUSTER, NOW_MS));
    if (legal) {
      assertThat(refusal).isNull();
    } else {
      assertThat(refusal.code()).isEqualTo(509);
      assertThat(refusal).hasMessageStartingWith(name + " is not a legal database name");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "create | ann  | 805 | User ann already exists",
        "create | root | 805 | User root already exists",
        "create | ''   | 303 | the name of a user must have 1 to 64 characters and must"
            + " not be blank",
        "drop   | root | 803 | Default administrator cannot be deleted",
        "drop   | bob  | 804 | User bob does not exist",
        "set    | bob  | 804 | User bob does not exist",
      })
  void wishesAboutUsersThatAreRefused(String what, String name, int code, String text) {
    ClusterImage image = after(CLUSTER, new UserCommand.CreateUser(Images.user("ann", 1), false));
    Command command =
        switch (what) {
          case "create" -> new UserCommand.CreateUser(Images.user(name, 2), false);
          case "drop" -> new UserCommand.DropUser(name);
          default -> new UserCommand.SetPassword(Images.user(name, 2));
        };
    StatusException refusal =
        catchThrowableOfType(StatusException.class, () -> command.decide(image, NOW_MS));
    assertThat(refusal).hasMessage(text);
    assertThat(refusal.code()).isEqualTo(code);
  }
}
