package io.sluice.it.node;

import static io.sluice.it.node.ReleasedData.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.FreePorts;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.SimulatedPlc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Opens the data and the encrypted backups of a cloud of 0.5.0 and its joined edge, and continues
 * their pipe.
 *
 * <p>All four points of the oven have expired at the edge. The backups have the first two, so the
 * edge has freed them. It keeps the others for the next backup. The backups also lack the second
 * value of the PLC and of the cloud's own series.
 */
@Tag("storage")
class Version050DataIT {
  /** 2026-01-01. The expected timestamps are relative to it. */
  private static final long ORIGIN = 1_767_225_600_000L;

  private static final String FORCE = "31650403389=1.5 31650418675=2.5";
  private static final String ONLINE = "31650399658=false 31650403531=true";
  private static final String OVEN = "root.site17.plant.oven.temp";
  private static final String[] SETTINGS = {
    "continuous_queries", "mqtt_rules", "opcua_nodes", "ttl"
  };

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalNode cloud;
  private LocalNode edge;
  private Path repository;

  @Test
  @Tag("essential")
  void killedNodesOpenAndTheCollectorContinues() throws Exception {
    unpack("killed");
    try (var ports = new FreePorts();
        var plc = new SimulatedPlc(edge, ports.take(1).get(0), "root.line.plc")) {
      start();
      assertCloud("1=1.5 2=2.5 3=3.5 4=4.5", "1=1.0 2=2.0");
      assertPipeContinues();
      plc.set("Press Force[kN]=3.5 Debug=1");
      try (Sql sender = Sql.at(edge);
          Sql receiver = atCloud()) {
        sender.run("LOAD CONFIGURATION");
        eventually(
            () ->
                assertThat(points(receiver).get("root.site17.line.plc.Press.Force"))
                    .startsWith(FORCE)
                    .endsWith("=3.5"));
        assertThat(points(sender)).doesNotContainKey("root.line.plc.Press.Debug");
        // Only the collector's stored progress can date the gap to the seconds before the kill.
        assertThat(points(sender).get("root.line.plc.@online"))
            .matches(ONLINE + " 316504[12]\\d{4}=false.*");
      }
    }
  }

  @Test
  void aRestoredCloudGetsWhatTheEdgeHasKept() throws Exception {
    unpack("restored");
    DurableFiles.deleteTree(cloud.home().resolve("data"));
    cloud.maintain(
        "restore",
        "--from",
        repository.toString(),
        "--key-file",
        cloud.home().resolve("backup.key").toString());
    start();
    assertCloud("1=1.5 2=2.5", "1=1.0");
    try (Sql sql = atCloud()) {
      sql.run(
          "DELETE TIMESERIES root.own.**, root.site17.line.**",
          "RESTORE root.** FROM BACKUP " + column(sql, "SHOW BACKUPS", "Backup").get(0));
    }
    assertCloud("1=1.5 2=2.5", "1=1.0");
    cloud.maintain("backup", "--take-over");
    assertPipeContinues();
    assertSettingsReturnAndTheOptInStays();
  }

  private void assertSettingsReturnAndTheOptInStays() throws Exception {
    try (Sql receiver = atCloud();
        Sql sender = Sql.at(edge)) {
      List<String> values = column(sender, "SHOW RECEIVED SETTINGS", "Value");
      receiver.run("ALTER SENDERS '*' SET mqtt_rules='', heartbeat_interval_seconds=1");
      eventually(() -> assertThat(column(sender, "SHOW RECEIVED SETTINGS", "Value")).contains(""));
      receiver.run("ALTER SENDERS '*' REVERT mqtt_rules TO VERSION 0");
      eventually(
          () -> assertThat(column(sender, "SHOW RECEIVED SETTINGS", "Value")).isEqualTo(values));

      assertThat(receiver.refusal("START SENDERS site17")).contains("does not allow start_pipe");
      assertThat(receiver.refusal("INSPECT SENDERS site17 USAGE")).contains("does not allow usage");
    }
  }

  @AfterEach
  void kill() throws Exception {
    edge.kill9();
    cloud.kill9();
  }

  private void unpack(String name) throws Exception {
    cloud = CLUSTERS.named(name + "-cloud").addStandalone();
    edge = CLUSTERS.named(name + "-edge").addStandalone();
    ReleasedData.unpack("data-of-0.5.0-cloud.tar.gz", cloud.home());
    ReleasedData.unpack("data-of-0.5.0-edge.tar.gz", edge.home());
    repository =
        Files.move(
            cloud.home().resolve("repository"), CLUSTERS.folder().resolve(name + "-repository"));
    edge.set("dn_clock_steady_time_in_ms", "0");
  }

  private void start() throws Exception {
    cloud.set("backup_target", repository.toString());
    for (LocalNode node : List.of(cloud, edge)) {
      node.set("cluster_name", "defaultCluster");
      node.begin();
    }
    cloud.awaitReady();
    edge.awaitReady();
    try (Sql sql = Sql.at(edge)) {
      assertThat(points(sql))
          .contains(
              entry("root.line.meter.flow", "1=1.0 2=2.0"),
              entry("root.summary.meter.total", "0=3.0"),
              entry("root.line.plc.Press.Force", FORCE))
          .doesNotContainKey("root.plant.oven.temp");
      assertThat(column(sql, "SHOW RECEIVED SETTINGS", "Attribute")).containsExactly(SETTINGS);
    }
  }

  private void assertCloud(String oven, String own) throws Exception {
    try (Sql sql = atCloud()) {
      assertThat(points(sql))
          .contains(
              entry(OVEN, oven),
              entry("root.own.d.s", own),
              entry("root.site17.line.meter.flow", "1=1.0 2=2.0"),
              entry("root.site17.summary.meter.total", "0=3.0"),
              entry("root.site17.line.plc.@online", ONLINE));
      assertThat(column(sql, "SHOW SENDER SETTINGS", "Attribute")).containsExactly(SETTINGS);
      assertThat(sql.table("SHOW WEBHOOKS").rows())
          .map(row -> String.join(" ", row.subList(0, 5)))
          .containsExactly(
              "alive PING http://127.0.0.1:9 WARNING 3600",
              "ops SLACK http://127.0.0.1:9 CRITICAL 5");
      // The silence has the longest possible duration, and expires on 2036-12-30.
      assertThat(sql.table("SHOW SILENCES").rows().get(0))
          .startsWith("rewiring", "site1*", "SILENT");
    }
  }

  /** Also adds a backup to the repository, after which the edge frees the file that it has kept. */
  private void assertPipeContinues() throws Exception {
    List<Path> kept =
        edge.tsFiles().stream()
            .filter(file -> file.toString().contains("f79ac125-1a9c-4bd8-b971-6ce7b4939bd8"))
            .toList();
    try (Sql sql = Sql.at(edge)) {
      sql.run(
          "ALTER PIPESINK cloud (port=" + cloud.port("dn_rpc_port") + ")",
          "INSERT INTO root.line.meter(time, flow) VALUES (" + (ORIGIN + 3) + ", 4.0)");
    }
    // The stored certificate expires. At its start, an edge renews it at the sink's address.
    edge.kill9();
    edge.start();
    try (Sql sender = Sql.at(edge);
        Sql sql = atCloud()) {
      eventually(
          () -> {
            // The collector adds points at the current time, so the edge supplies those.
            Map<String, String> expected = new TreeMap<>();
            points(sender)
                .forEach(
                    (path, all) -> expected.put(path.replaceFirst("root", "root.site17"), all));
            expected.put(OVEN, "1=1.5 2=2.5 3=3.5 4=4.5");
            Map<String, String> received = points(sql);
            received.remove("root.own.d.s");
            assertThat(received)
                .isEqualTo(expected)
                .contains(
                    entry("root.site17.line.meter.flow", "1=1.0 2=2.0 3=4.0"),
                    entry("root.site17.line.plc.Press.Force", FORCE),
                    entry("root.site17.summary.meter.total", "0=7.0"));
          });
      eventually(
          () -> {
            sql.run("START BACKUP");
            assertThat(kept).singleElement().matches(Files::notExists);
          });
      assertThat(column(sql, "SHOW PROBLEMS", "Code")).doesNotContain("DATA_LOST");
    }
  }

  private Sql atCloud() throws Exception {
    return Sql.as("root", "an-invented-password", cloud);
  }

  private static List<String> column(Sql sql, String query, String name) throws Exception {
    Sql.Table table = sql.table(query);
    return table.rows().stream().map(row -> table.value(row, name)).toList();
  }

  private static Map<String, String> points(Sql sql) throws Exception {
    return ReleasedData.points(sql, ORIGIN);
  }
}
