package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cloud knows how far an edge with several DataNodes and regions is complete. */
@Tag("pipes")
class CompletenessIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final int DEVICES = 4;

  @Test
  void timeIsKnownOnlyWhileEveryRegionOfTheEdgeReports() throws Exception {
    LocalCluster edge = CLUSTERS.named("edge").start(1, 2);
    LocalCluster cloud = CLUSTERS.named("cloud").start(1, 2);
    try (Sql sql = Sql.at(edge.dataNodes().get(0))) {
      // Some of these regions are never written.
      sql.run(
          "CREATE DATABASE root.plant WITH DATA_REGION_GROUP_NUM=8",
          "CREATE PIPESINK cloud AS IoTDB (host='127.0.0.1', port=%d, heartbeat_interval_seconds=1)"
              .formatted(cloud.clientPort(0)),
          "CREATE PIPE p TO cloud WITH Prefix='root.site'",
          "START PIPE p");
      for (int device = 0; device < DEVICES; device++) {
        sql.run("INSERT INTO root.plant.d%d(time, kw) VALUES (now() - 1h, 2)".formatted(device));
      }
    }
    awaitKnownTime(cloud, System.currentTimeMillis());

    LocalNode failed = edge.dataNodes().get(1);
    failed.kill9();
    long failedAt = System.currentTimeMillis();
    Patience.await().until(() -> System.currentTimeMillis() > failedAt + 4_000);
    LongSummaryStatistics frozen = knownUntil(cloud);
    assertThat(frozen.getCount()).isEqualTo(DEVICES);
    assertThat(frozen.getMax()).isLessThan(failedAt);

    for (LocalNode node : cloud.dataNodes()) {
      node.kill9();
      node.start();
    }
    Patience.await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(knownUntil(cloud)).hasToString(frozen.toString()));

    failed.start();
    awaitKnownTime(cloud, System.currentTimeMillis());
  }

  private static void awaitKnownTime(LocalCluster cloud, long time) {
    Patience.await()
        .ignoreExceptions()
        .until(
            () -> knownUntil(cloud), known -> known.getCount() == DEVICES && known.getMin() > time);
  }

  private static LongSummaryStatistics knownUntil(LocalCluster cloud) throws Exception {
    try (Sql sql = Sql.at(cloud.clientPort(1))) {
      List<String> row = sql.table("SELECT max_time(kw) FROM root.site.plant.* HOLD").rows().get(0);
      return row.stream()
          .filter(time -> time != null && !time.equals("null"))
          .mapToLong(Long::parseLong)
          .summaryStatistics();
    }
  }
}
