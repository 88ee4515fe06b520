package io.sluice.it.node;

import static io.sluice.it.node.ReleasedData.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Opens the data and the backups of a cloud of 0.4.0 and its joined edge, and continues their pipe.
 *
 * <p>The cloud changed the oven's second point and deleted its third. Then the edge used up its
 * budget, so only its alarms arrived, and the oven's later points are in a gap. The backups lack
 * the points 7 and 8 of the plant, and point 3 of the databases a, b and c. A split has moved the
 * plant and a out of the log that now holds c, and the two logs are on different disks.
 */
@Tag("storage")
class Version040DataIT {
  /** 2026-01-01 in microseconds. The expected timestamps are relative to it. */
  private static final long ORIGIN = 1_767_225_600_000_000L;

  private static final String METER = "1=7.0 2=7.25";
  private static final String OVEN_IN_CLOUD = "root.site17.plant.oven.temp";
  private static final String SUMMARY = "root.summary.oven.total";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalNode cloud;
  private LocalNode edge;

  @Test
  @Tag("essential")
  void killedNodesOpenAndFillTheGap() throws Exception {
    unpack("killed");
    start();

    assertEdge("1=1.5 2=2.5 3=3.5 4=4.5 5=5.5 7=7.5", "6=6.0 8=8.0");
    assertCloud("1=1.0 2=2.0 3=3.0", "6=6.0 8=8.0");
    assertPipeContinues("1=1.5 2=99.5 4=4.5 5=5.5 7=7.5", "0=118.5");
  }

  @Test
  void restoredNodesOpenAndFillTheGap() throws Exception {
    unpack("restored");
    for (LocalNode node : List.of(cloud, edge)) {
      DurableFiles.deleteTree(node.home().resolve("data"));
      node.maintain("restore", "--from", node.home().resolve("backup").toString());
    }
    start();

    assertEdge("1=1.5 2=2.5 3=3.5 4=4.5 5=5.5", "6=6.0");
    assertCloud("1=1.0 2=2.0", "6=6.0");
    assertPipeContinues("1=1.5 2=99.5 4=4.5 5=5.5", "0=111.0");
  }

  @AfterEach
  void kill() throws Exception {
    edge.kill9();
    cloud.kill9();
  }

  private void unpack(String name) throws Exception {
    cloud = CLUSTERS.named(name + "-cloud").addStandalone();
    edge = CLUSTERS.named(name + "-edge").addStandalone();
    ReleasedData.unpack("data-of-0.4.0-cloud.tar.gz", cloud.home());
    ReleasedData.unpack("data-of-0.4.0-edge.tar.gz", edge.home());
  }

  private void start() throws Exception {
    cloud.set("dn_data_dirs", "data/one,data/two");
    for (LocalNode node : List.of(cloud, edge)) {
      node.set("cluster_name", "defaultCluster");
      node.set("timestamp_precision", "us");
      node.begin();
    }
    cloud.awaitReady();
    edge.awaitReady();
  }

  private void assertEdge(String oven, String alarms) throws Exception {
    try (Sql sql = Sql.at(edge)) {
      assertThat(points(sql))
          .containsOnly(
              entry("root.plant.oven.temp", oven),
              entry("root.plant.alarm.code", alarms),
              entry("root.plant.meter.total", METER));
      assertThat(sql.table("SHOW TIMESERIES root.**.meter.*").only("DataType")).isEqualTo("DOUBLE");
      assertThat(sql.pipes()).containsOnly(entry("to_cloud", "RUNNING"));
      assertThat(sql.table("SHOW PIPESINKS").only("Attributes"))
          .contains(
              "ssl='true'",
              "backlog_order='live_first'",
              "priority='root.plant.alarm.**'",
              "byte_budget='1kB/month'",
              "managed_selection='root.**'");
    }
  }

  private void assertCloud(String ownPoints, String alarms) throws Exception {
    try (Sql sql = atCloud()) {
      assertThat(points(sql))
          .containsOnly(
              entry("root.a.d.s", ownPoints),
              entry("root.b.d.s", ownPoints),
              entry("root.c.d.s", ownPoints),
              entry(OVEN_IN_CLOUD, "1=1.5 2=99.5"),
              entry("root.site17.plant.alarm.code", alarms),
              entry("root.site17.plant.meter.total", METER),
              entry(SUMMARY, "0=101.0"));
      assertThat(sql.table("SHOW TIMESERIES root.**.meter.*").only("DataType")).isEqualTo("DOUBLE");
      assertThat(sql.table("SHOW SENDERS").only("Name")).isEqualTo("site17");
      assertThat(sql.table("SHOW JOIN TOKENS").only("Used")).isEqualTo("1");
      Sql.Table settings = sql.table("SHOW SENDER SETTINGS");
      assertThat(settings.rows())
          .map(row -> settings.value(row, "Attribute") + "=" + settings.value(row, "Value"))
          .containsExactly(
              "backlog_order=live_first", "byte_budget=1kB/month", "priority=root.plant.alarm.**");
    }
  }

  /** Lifts the budget from the cloud, and then sends everything again through a new pipe. */
  private void assertPipeContinues(String oven, String summary) throws Exception {
    Map<String, String> expected;
    try (Sql sql = atCloud()) {
      expected = points(sql);
    }
    expected.putAll(Map.of(OVEN_IN_CLOUD, oven, SUMMARY, summary));
    try (Sql sql = Sql.at(edge)) {
      sql.run("ALTER PIPESINK cloud (port=" + cloud.port("dn_rpc_port") + ")");
    }
    // The stored certificate expires. At its start, an edge renews it at the sink's address.
    edge.kill9();
    edge.start();
    try (Sql sender = Sql.at(edge);
        Sql receiver = atCloud()) {
      receiver.run("ALTER SENDERS 'site*' SET byte_budget=''");
      eventually(() -> assertThat(points(receiver)).isEqualTo(expected));

      sender.run(
          "DROP PIPE to_cloud",
          "CREATE PIPE again TO cloud WITH SyncDelOp=false, prefix='root.site17'",
          "START PIPE again",
          "INSERT INTO root.plant.oven(time, temp) VALUES (%d, 9.5)".formatted(ORIGIN + 9));
      eventually(
          () -> {
            Sql.Table details = sender.table("SHOW PIPE again DETAILS");
            assertThat(Long.parseLong(details.only("Position")))
                .isGreaterThanOrEqualTo(Long.parseLong(details.only("LastDataIndex")));
            assertThat(points(receiver)).containsEntry(OVEN_IN_CLOUD, oven + " 9=9.5");
          });
    }
  }

  private Sql atCloud() throws Exception {
    return Sql.as("root", "cloud-test-password", cloud);
  }

  private static Map<String, String> points(Sql sql) throws Exception {
    return ReleasedData.points(sql, ORIGIN);
  }
}
