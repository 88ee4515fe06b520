package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A revoked edge joins again with a new identity. */
@Tag("pipes")
class ReadmissionIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String POINTS = "SELECT v FROM root.site.plant.d";

  @Test
  void theCloudHasNotLostWhatTheEdgeHadFreed() throws Exception {
    LocalNode node = CLUSTERS.named("cloud").addStandalone();
    LocalNode edge =
        CLUSTERS.named("edge", Map.of("dn_clock_steady_time_in_ms", "0")).addStandalone();
    edge.begin();
    node.start();
    edge.awaitReady();
    JoinableCloud cloud = JoinableCloud.create(node, "127.0.0.1");
    edge.maintain("join", cloud.address(), cloud.token("uses=1"), "--name", "site");
    NodeStatements.run(edge, "INSERT INTO root.plant.d(time, v) VALUES (1000, 1)", "FLUSH");
    cloud.awaitColumn(POINTS, "Time", "1000");
    NodeStatements.run(edge, "SET TTL TO root.plant 1d");
    Patience.await().until(() -> edge.tsFiles().isEmpty());
    NodeStatements.run(edge, "UNSET TTL FROM root.plant");

    cloud.run("REVOKE SENDER site");
    edge.stop();
    edge.maintain("new-identity");
    edge.start();
    edge.maintain(
        "join", cloud.address(), cloud.token("name='site', replace=true"), "--name", "site");
    NodeStatements.run(edge, "INSERT INTO root.plant.d(time, v) VALUES (2000, 2)");

    cloud.awaitColumn(POINTS, "Time", "1000", "2000");
    assertThat(NodeStatements.column(edge, "VERIFY PIPE to_cloud", "Note"))
        .isNotEmpty()
        .noneMatch(note -> note.contains("recorded loss"));
    assertThat(NodeStatements.column(edge, "SHOW PROBLEMS", "Code")).doesNotContain("DATA_LOST");
  }
}
