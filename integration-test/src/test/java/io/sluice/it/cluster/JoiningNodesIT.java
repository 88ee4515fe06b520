package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the nodes that join a cloud learn from it, and what its edge learns of them. */
@Tag("cluster")
class JoiningNodesIT {
  private static final Duration LONG = Duration.ofMinutes(2);

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void newNodesTakeOverTheSettingsAndAConnectedEdgeUsesThem() throws Exception {
    LocalCluster cloud = CLUSTERS.named("cloud").start(1, 1);
    LocalNode first = cloud.dataNodes().get(0);
    LocalNode edge = CLUSTERS.named("edge").addStandalone();

    edge.start();
    try (Sql atEdge = Sql.at(edge);
        Sql atCloud = Sql.at(first)) {
      atCloud.run("SET CONFIGURATION 'timestamp_precision_check_enabled'='false'");
      atEdge.run(
          "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port=%d,  heartbeat_interval_seconds=1)"
              .formatted(first.clientAddress().getPort()),
          "CREATE PIPE p TO cloud",
          "START PIPE p");
      for (int site = 0; site < 12; site++) {
        atEdge.run("INSERT INTO root.site%d.d(time, s) VALUES (1, 1)".formatted(site));
      }
      await().atMost(LONG).until(() -> atCloud.points("SELECT ** FROM root").size() == 12);

      LocalNode second = cloud.addDataNode();
      second.start();
      cloud.addConfigNode().start();
      for (String node : List.of("2", "3")) {
        await()
            .atMost(LONG)
            .ignoreExceptions()
            .untilAsserted(
                () ->
                    assertThat(atCloud.table("SHOW CONFIGURATION ON " + node).rows())
                        .contains(List.of("timestamp_precision_check_enabled", "false", "true")));
      }

      String moving = "to 127.0.0.1:" + second.clientAddress().getPort();
      await()
          .atMost(LONG)
          .until(
              () ->
                  Files.readString(edge.home().resolve("logs/standalone/sync.log"))
                      .contains(moving));

      try (Sql atSecond = Sql.at(second)) {
        // By default, this time has too many digits.
        atSecond.run("INSERT INTO root.site0.d(time, s) VALUES (1700000000000000, 1)");
      }
    }
  }
}
