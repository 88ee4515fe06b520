package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Conditional statements on pipes and sinks, and changes of a sink's address. */
class SinkChangesTest extends ExecutedStatements {
  private static final UUID CLOUD = new UUID(0, 1);
  private static final UUID OTHER = new UUID(0, 2);

  @BeforeEach
  void createPipe() throws StatusException {
    run("CREATE PIPESINK s AS IoTDB (host='cloud', port=1)", "CREATE PIPE p TO s");
    cluster.sinkProbe.remembered.put(1, CLOUD);
  }

  @Test
  void conditionalStatementsCanBeRepeated() throws StatusException {
    for (int i = 0; i < 2; i++) {
      run(
          "CREATE PIPESINK IF NOT EXISTS s AS IoTDB (port=2)",
          "CREATE PIPESINK IF NOT EXISTS t AS IoTDB (port=3)",
          "CREATE PIPE IF NOT EXISTS q TO t",
          "DROP PIPE IF EXISTS p");
    }
    assertThat(cluster.configNode.sinks).extracting(PipeSinkInfo::getPort).containsExactly(1, 3);
    assertThat(cluster.configNode.pipes).extracting(PipeInfo::getName).containsExactly("q");
    run("DROP PIPESINK IF EXISTS s", "DROP PIPESINK IF EXISTS s");
    assertThat(cluster.configNode.sinks).extracting(PipeSinkInfo::getName).containsExactly("t");
  }

  @Test
  void conditionsHideNoOtherError() {
    refused("CREATE PIPE IF NOT EXISTS q TO none", "1107: PIPESINK [none] does not exist");
    refused(
        "CREATE PIPESINK IF NOT EXISTS s AS IoTDB (ssl='yes')",
        "1106: ssl='yes' is neither 'true' nor 'false'.");
    cluster.configNode.creating = "p";
    refused(
        "DROP PIPE IF EXISTS p", "1107: PIPE [p] has another statement under way, please retry.");
  }

  @Test
  void theKeywordsAreStillNames() throws StatusException {
    run("CREATE PIPESINK exists AS IoTDB", "CREATE PIPE if TO exists");
    run("CREATE PIPE IF NOT EXISTS exists TO exists", "DROP PIPE if", "DROP PIPE IF EXISTS exists");
    assertThat(cluster.configNode.pipes).extracting(PipeInfo::getName).containsExactly("p");
  }

  @Test
  void aMoveBindsTheSinkToItsCluster() throws StatusException {
    cluster.sinkProbe.answering.put(2, CLOUD);
    run("ALTER PIPESINK s (port=2)");
    assertThat(cluster.configNode.sinkOptions.getAddress()).isEqualTo(new Endpoint("cloud", 2));
    assertThat(cluster.configNode.sinkOptions.getReceiverCluster()).isEqualTo(CLOUD.toString());
  }

  @Test
  void anotherClusterChangesNothing() {
    cluster.sinkProbe.answering.put(2, OTHER);
    assertThatThrownBy(() -> execute("ALTER PIPESINK s (port=2, compression='zstd')"))
        .hasMessageContainingAll("another cluster", CLOUD.toString(), OTHER.toString());
    assertThat(cluster.configNode.sinkOptions).isNull();
  }

  @Test
  void anAddressThatDoesNotAnswerIsAcceptedWithAWarning() throws StatusException {
    assertThat(ask("ALTER PIPESINK s (host='new', port=2)"))
        .contains("Warning", "new:2 could not be checked: Connection refused");
    assertThat(cluster.configNode.sinkOptions.getReceiverCluster()).isEqualTo(CLOUD.toString());
  }

  @Test
  void aSinkWithoutPipesMovesToAnyCluster() throws StatusException {
    cluster.sinkProbe.answering.put(2, OTHER);
    run("DROP PIPE p", "ALTER PIPESINK s (port=2)");
    assertThat(cluster.configNode.sinkOptions.isSetReceiverCluster()).isFalse();
  }

  @Test
  void aMoveIsRejectedBeforeAnOlderConfigNodeCanIgnoreIt() {
    cluster.features = new ClusterFeatures(2, List.of());
    refused("ALTER PIPESINK s (port=2)", "300: " + cluster.features.rejection(Feature.SINK_MOVES));
  }
}
