package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What an edge with several regions has lost, or has not known, is unknown at its cloud. */
@Tag("pipes")
class UnknownTimeIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final int DEVICES = 6;

  private static LocalNode edgeNode;
  private static LocalNode cloudNode;
  private static Sql edge;
  private static Sql cloud;

  @BeforeAll
  static void start() throws Exception {
    cloudNode = CLUSTERS.named("cloud").addStandalone();
    edgeNode =
        CLUSTERS
            .named(
                "edge",
                Map.of("sync_backlog_policy", "drop_oldest", "dn_clock_steady_time_in_ms", "0"))
            .addStandalone();
    edgeNode.begin();
    cloudNode.start();
    edgeNode.awaitReady();
    edge = Sql.at(edgeNode);
    cloud = Sql.at(cloudNode);
    edge.run(
        "CREATE PIPESINK cloud AS IoTDB (port=%d, heartbeat_interval_seconds=1, managed_selection='root.**')"
            .formatted(cloudNode.port("dn_rpc_port")));
  }

  @AfterEach
  void dropPipe() throws Exception {
    edge.run("DROP PIPE p");
  }

  @AfterAll
  static void close() throws Exception {
    edge.close();
    cloud.close();
  }

  private static void runForEachDevice(String statement) throws Exception {
    for (int device = 0; device < DEVICES; device++) {
      edge.run(statement.formatted(device));
    }
  }

  /** Returns the coverage of each device in the first ten seconds. */
  private static List<String> coverage(Sql sql, String devices) throws Exception {
    return sql
        .table(
            "SELECT coverage(kw) FROM %s HOLD GROUP BY ([0, 10000), 10s) ALIGN BY DEVICE"
                .formatted(devices))
        .rows()
        .stream()
        .map(row -> row.get(2))
        .toList();
  }

  private static void awaitCoverage(String devices, int count, String share) {
    Patience.await()
        .ignoreExceptions()
        .untilAsserted(
            () -> assertThat(coverage(cloud, devices)).hasSize(count).containsOnly(share));
  }

  @Test
  void droppedTimeIsUnknownUntilACopyBringsItsPoints() throws Exception {
    edge.run(
        "CREATE DATABASE root.lost WITH DATA_REGION_GROUP_NUM=3",
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.lost)",
        "START PIPE p");
    runForEachDevice("INSERT INTO root.lost.d%d(time, kw) VALUES (1000, 1)");
    edge.run("FLUSH");
    awaitCoverage("root.lost.*", DEVICES, "0.9");

    var random = new Random(1);
    String rows =
        IntStream.range(2_000, 7_000)
            .mapToObj(time -> "(%d, %d)".formatted(time, random.nextInt()))
            .collect(Collectors.joining(", "));
    edge.run("STOP PIPE p", "INSERT INTO root.lost.d0(time, kw) VALUES " + rows, "FLUSH");
    String backup = CLUSTERS.folder().resolve("backup").toString();
    edgeNode.maintain("backup", "--to", backup);
    edge.run("SET CONFIGURATION 'sync_backlog_bytes_max'='10000'");
    Patience.await()
        .until(() -> edge.table("SHOW PIPE p QUARANTINE").rows().toString().contains("DROPPED"));
    edge.run("SET CONFIGURATION 'sync_backlog_bytes_max'='0'");
    runForEachDevice("INSERT INTO root.lost.d%d(time, kw) VALUES (8000, 3)");
    edge.run(
        "INSERT INTO root.lost.late.d(time, kw, kw@quality) VALUES (3000, 1, 192), (8000, 2, 192)",
        "INSERT INTO root.lost.late.d(time, kw) VALUES (4000, 3), (6000, 4)",
        "INSERT INTO root.lost.late.d(time, kw, kw@quality) VALUES (5000, 5, 0)");
    edge.run("START PIPE p");

    awaitCoverage("root.lost.*", DEVICES, "0.3");
    assertThat(coverage(edge, "root.lost.d0")).containsExactly("0.3");
    assertThat(edge.table("SHOW PIPE p QUARANTINE").rows()).hasSize(1);

    awaitCoverage("root.lost.late.d", 1, "0.2003");
    String cloudBackup = CLUSTERS.folder().resolve("cloud-backup").toString();
    cloudNode.maintain("backup", "--to", cloudBackup);
    cloud.table("RESTORE root.lost.late.** FROM BACKUP 1 IN '" + cloudBackup + "' INTO root.copy");
    assertThat(coverage(cloud, "root.copy.lost.late.d")).containsExactly("0.2003");

    // The edge has all points of the regions that have dropped nothing.
    for (int device = 0; device < DEVICES; device++) {
      cloud.table(
          "FETCH SENDERS '*' FROM (SELECT kw FROM root.lost.d%d WHERE time >= 0 AND time < 10000)"
              .formatted(device));
    }
    List<String> atEdge = coverage(edge, "root.lost.*");
    assertThat(atEdge).contains("0.9");
    Patience.await().until(() -> coverage(cloud, "root.lost.*"), atEdge::equals);

    String restore = "RESTORE root.lost.** FROM BACKUP 1 IN '" + backup + "'";
    cloud.table(restore + " WHERE time < 4000");
    awaitCoverage("root.lost.d0", 1, "0.5");
    cloud.table(restore);
    awaitCoverage("root.lost.*", DEVICES, "0.9");
  }

  @Test
  void aStartStateFollowsTheOutagesThatAnotherRegionRecords() throws Exception {
    edge.run("CREATE DATABASE root.start WITH DATA_REGION_GROUP_NUM=3");
    runForEachDevice("INSERT INTO root.start.s%d.pump(time, kw) VALUES (100, 1), (7000, 2)");
    runForEachDevice("INSERT INTO root.start.s%d(time, @online) VALUES (0, true)");
    edge.run(
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.start WHERE time >= 2001)",
        "START PIPE p");
    awaitCoverage("root.start.*.pump", DEVICES, "0.8");

    runForEachDevice("INSERT INTO root.start.s%d(time, @quality) VALUES (200, 500)");

    awaitCoverage("root.start.*.pump", DEVICES, "0.3");
  }

  @Test
  void anOutageOutlastsTheFileWithItsStart() throws Exception {
    edge.run(
        "CREATE DATABASE root.old WITH DATA_REGION_GROUP_NUM=3",
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.old)",
        "START PIPE p",
        "FLUSH");
    List<Path> earlier = edgeNode.tsFiles();
    edge.run(
        "INSERT INTO root.old.ended(time, @online) VALUES (1000, false)",
        "INSERT INTO root.old.open(time, @online) VALUES (1000, false)",
        "INSERT INTO root.old.past(time, @online) VALUES (1000, false), (2000, true), (9000, true)",
        "INSERT INTO root.old.bad(time, @quality) VALUES (4000, 0)",
        "FLUSH root.old");
    List<Path> starts = edgeNode.tsFiles().stream().filter(one -> !earlier.contains(one)).toList();
    // The recent point keeps the file of the others.
    for (String source : List.of("ended", "open", "past", "bad")) {
      edge.run(
          "INSERT INTO root.old.%s.d(time, kw) VALUES (3000, 1), (7000, 2), (now(), 3)"
              .formatted(source),
          "ALTER TIMESERIES root.old.%s.d.kw SET SAMPLING ON CHANGE".formatted(source));
    }
    edge.run("INSERT INTO root.old.ended(time, @online) VALUES (7000, true), (now(), true)");
    List<String> known = List.of("0.4", "0.3001", "2.0E-4", "0.7");
    assertThat(coverage(edge, "root.old.*.d")).isEqualTo(known);

    edge.run("SET TTL TO root.old 1d");
    Patience.await().until(() -> !starts.isEmpty() && starts.stream().noneMatch(Files::exists));
    edge.run("UNSET TTL FROM root.old");

    assertThat(edge.table("SELECT @online FROM root.old.open").rows()).isEmpty();
    assertThat(coverage(edge, "root.old.*.d")).isEqualTo(known);
    String backup = CLUSTERS.folder().resolve("old-backup").toString();
    edgeNode.maintain("backup", "--to", backup);
    edge.table("RESTORE root.old.** FROM BACKUP 1 IN '" + backup + "' INTO root.copy");
    assertThat(coverage(edge, "root.copy.old.*.d")).isEqualTo(known);
  }

  @Test
  void aRemovedOutageAffectsNeitherRestoredPointsNorANewSeries() throws Exception {
    edge.run(
        "CREATE DATABASE root.brief",
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.none)",
        "FLUSH");
    List<Path> earlier = edgeNode.tsFiles();
    for (String source : List.of("restored", "replaced")) {
      edge.run(
          "INSERT INTO root.brief.%s(time, @online) VALUES %s"
              .formatted(
                  source,
                  IntStream.range(0, 100)
                      .mapToObj(
                          i -> "(%d, false), (%d, true)".formatted(100 * i + 50, 100 * i + 60))
                      .collect(Collectors.joining(", "))));
    }
    edge.run(
        "INSERT INTO root.brief.restored.d(time, kw) VALUES (0, 1)",
        "ALTER TIMESERIES root.brief.restored.d.kw SET SAMPLING ON CHANGE",
        "FLUSH root.brief");
    assertThat(coverage(edge, "root.brief.*.d")).containsExactly("0.9");
    List<Path> starts = edgeNode.tsFiles().stream().filter(one -> !earlier.contains(one)).toList();
    String backup = CLUSTERS.folder().resolve("brief-backup").toString();
    edgeNode.maintain("backup", "--to", backup);
    edge.run("SET TTL TO root.brief 1d");
    Patience.await().until(() -> !starts.isEmpty() && starts.stream().noneMatch(Files::exists));

    edge.run(
        "UNSET TTL FROM root.brief",
        "DELETE TIMESERIES root.brief.replaced.@online",
        "INSERT INTO root.brief.replaced(time, @online) VALUES (0, true)",
        "INSERT INTO root.brief.replaced.d(time, kw) VALUES (0, 1)",
        "ALTER TIMESERIES root.brief.replaced.d.kw SET SAMPLING ON CHANGE");
    edge.table("RESTORE root.brief.restored.** FROM BACKUP 1 IN '" + backup + "'");

    assertThat(coverage(edge, "root.brief.*.d")).containsExactly("1.0", "0.9");
  }
}
