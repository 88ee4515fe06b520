package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cloud changes its edges and asks them for work, within the limits that they have set. */
@Tag("fleet")
class ManagementIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode cloud;
  private static LocalNode site1;
  private static LocalNode site2;

  private static void startFleet() throws Exception {
    site1 = CLUSTERS.named("site1").addStandalone();
    site2 = CLUSTERS.named("site2").addStandalone();
    cloud = CLUSTERS.named("cloud").addStandalone();
    site1.begin();
    site2.begin();
    cloud.start();
    connect(site1, "site1", "root.plant.**, root.summary.**");
    connect(site2, "site2", "");
    eventually(
        () ->
            assertThat(senders("ManagedSelection", "WHERE FreeDiskBytes > 0"))
                .containsExactly("root.plant.**, root.summary.**", "null"));
  }

  private static void connect(LocalNode edge, String name, String managed) throws Exception {
    run(
        cloud,
        "CREATE USER %s 'a-long-password'".formatted(name),
        "GRANT USER %1$s PRIVILEGES INSERT_TIMESERIES, READ_TIMESERIES ON root.%1$s.**"
            .formatted(name));
    edge.awaitReady();
    run(
        edge,
        "CREATE PIPESINK cloud AS IoTDB (port=%d, user='%s', password='a-long-password', heartbeat_interval_seconds=1, managed_selection='%s')"
            .formatted(cloud.port("dn_rpc_port"), name, managed),
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.summary) WITH prefix='root.%s'"
            .formatted(name),
        "START PIPE p",
        "INSERT INTO root.summary.d(time, v) VALUES (1, 1), (2, 2)",
        "INSERT INTO root.plant.d(time, v) VALUES (1, 1)",
        "INSERT INTO root.secret.d(time, v) VALUES (1, 1)");
  }

  @Test
  void aFleetIsManagedThroughOutagesAndARestore() throws Exception {
    startFleet();
    rejectsInvalidStatements();
    fetchesRawDataThatThePipeDoesNotSelect();
    changesOnlyWhatTheEdgeAllows();
    keepsAnAddressThatLeadsToTheCloud();
    changesAnOfflineEdgeWhenItReturns();
    keepsChangesAndFindsDifferencesAfterARestore();
  }

  private static void rejectsInvalidStatements() throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      assertThat(sql.refusal("ALTER SENDERS '*' SET linger_ms=1, password='x'"))
          .contains("cannot change the attribute password");
      assertThat(sql.refusal("ALTER SENDERS '*' SET byte_budget='lots'")).contains("byte_budget");
      assertThat(sql.refusal("ALTER SENDERS '*' SET selection='plant'")).contains("selection");
      assertThat(sql.refusal("VERIFY SENDERS nobody")).contains("No sender matches");
      assertThat(sql.refusal("FETCH SENDERS site1 FROM (SELECT ** FROM root.plant)"))
          .contains("time range");
      assertThat(sql.table("SHOW SENDER SETTINGS").rows()).isEmpty();
    }
  }

  private static void fetchesRawDataThatThePipeDoesNotSelect() throws Exception {
    String rows =
        IntStream.range(100, 10_100)
            .mapToObj(time -> "(%d, %s, 'n%d')".formatted(time, Math.sqrt(time), time))
            .collect(Collectors.joining(","));
    run(site1, "INSERT INTO root.plant.raw(time, v, note) ALIGNED VALUES " + rows);
    run(
        cloud,
        "CREATE DATABASE root.site1.plant",
        "INSERT INTO root.site1.plant.raw(time, note) ALIGNED VALUES (500, 'corrected')");
    String range = " WHERE time >= 200 AND time < 10000";
    assertThat(request("FETCH SENDERS site1 FROM (SELECT raw.* FROM root.plant" + range + ")"))
        .startsWith("DONE 19599 points of 2 series stored, 1 were present");
    assertThat(column(cloud, "SELECT v FROM root.site1.plant.raw", "root.site1.plant.raw.v"))
        .isEqualTo(column(site1, "SELECT v FROM root.plant.raw" + range, "root.plant.raw.v"));
    assertThat(
            column(cloud, "SELECT note FROM root.site1.plant.raw WHERE note = 'corrected'", "Time"))
        .containsExactly("500");
    assertThat(request("FETCH SENDERS site1 FROM (SELECT ** FROM root.secret" + range + ")"))
        .startsWith("FAILED root.secret.** is outside the sender's managed_selection");
  }

  private static void changesOnlyWhatTheEdgeAllows() throws Exception {
    assertThat(
            column(
                cloud, "ALTER SENDERS 'site*' SET selection='root.**', linger_ms=20", "NotManaged"))
        .containsExactly("1");
    eventually(
        () -> {
          assertThat(senders("Failures").get(0))
              .contains("selection='root.**': root.** is outside");
          assertThat(senders("Settings").get(0)).contains("root.summary.**", "linger_ms='20'");
        });
    assertThat(senders("Failures").get(1)).contains("has not opted in");
    assertThat(senders("Settings").get(1)).doesNotContain("linger_ms");

    run(cloud, "ALTER SENDERS 'site*' SET selection='root.summary.**, root.plant.d.*'");
    eventually(
        () ->
            assertThat(column(cloud, "SELECT v FROM root.*.plant.d", "root.site1.plant.d.v"))
                .hasSize(1));
    assertThat(column(cloud, "SHOW DEVICES root.*.secret.**", "Device")).isEmpty();
    assertThat(column(cloud, "SHOW SENDER SETTINGS", "Attribute"))
        .containsExactly("linger_ms", "selection");

    run(site2, "ALTER PIPESINK cloud (managed_selection='root.**')");
    eventually(
        () -> assertThat(senders("Settings")).allMatch(all -> all.contains("root.plant.d.*")));
    assertThat(Files.readString(site2.home().resolve("logs/standalone/sync.log")))
        .contains("linger_ms='20' by the receiver's user root");
  }

  private static void keepsAnAddressThatLeadsToTheCloud() throws Exception {
    run(cloud, "ALTER SENDERS site1 SET host='localhost', port=" + site2.port("dn_rpc_port"));
    eventually(
        () -> assertThat(senders("Failures").get(0)).contains("Rolled back", "another cluster"));
    run(cloud, "ALTER SENDERS site1 SET port=" + site2.port("cn_internal_port"));
    eventually(
        () -> assertThat(senders("Failures").get(0)).contains("this cluster: check the address"));
    assertThat(senders("Settings").get(0)).contains("host='127.0.0.1'");
    run(cloud, "ALTER SENDERS site1 SET port=" + cloud.port("dn_rpc_port"));
    eventually(() -> assertThat(senders("Settings").get(0)).contains("host='localhost'"));
  }

  private static void changesAnOfflineEdgeWhenItReturns() throws Exception {
    run(site2, "ALTER PIPESINK cloud (linger_ms=7)");
    site2.kill9();
    run(cloud, "ALTER SENDERS '*' SET byte_budget='1GB/day'");
    eventually(
        () ->
            assertThat(senders("Pending", "WHERE State = 'SILENT'"))
                .containsExactly("byte_budget='1GB/day'"));
    assertThat(senders("Settings", "WHERE State = 'ONLINE'").get(0)).contains("1GB/day");
    site2.start();
    eventually(() -> assertThat(senders("Pending")).containsExactly("null", "null"));
    // The edge has applied linger_ms=20 before, so its own later value stays.
    assertThat(senders("Settings").get(1)).contains("1GB/day", "linger_ms='7'");
    eventually(
        () ->
            assertThat(column(cloud, "SHOW SENDER OUTAGES site2", "Ended"))
                .singleElement()
                .isNotEqualTo("null"));
  }

  private static void keepsChangesAndFindsDifferencesAfterARestore() throws Exception {
    String backups = CLUSTERS.folder().resolve("backups").toString();
    cloud.maintain("backup", "--to", backups);
    run(cloud, "ALTER SENDERS '*' SET byte_budget='2GB/day'");
    run(site1, "INSERT INTO root.summary.d(time, v) VALUES (3, 3)");
    eventually(() -> assertThat(senders("Settings")).allMatch(all -> all.contains("2GB/day")));
    cloud.kill9();
    Files.move(cloud.home().resolve("data"), cloud.home().resolve("data.damaged"));
    cloud.maintain("restore", "--from", backups);
    cloud.start();
    assertThat(column(cloud, "SHOW SENDER OUTAGES", "Name")).contains("site2");
    run(cloud, "DELETE FROM root.site2.summary.d.v WHERE time = 2");
    assertThat(request("VERIFY SENDERS '*'"))
        .matches("DONE equal.*\nDIFFERENT 1 missing, 0 changed and 0 extra rows.*");
    assertThat(senders("Failures").get(1)).startsWith("VERIFY: 1 missing");
    assertThat(request("REPAIR SENDERS site2 WHERE time > 2"))
        .startsWith("DONE equal")
        .doesNotContain("not compared");
    assertThat(request("VERIFY SENDERS site2 WHERE time >= 2 AND time < 3"))
        .startsWith("DIFFERENT 1 missing")
        .contains(": 1 rows of");
    assertThat(senders("Failures").get(1)).startsWith("VERIFY from 1970-01-01T00:00:00.002Z to");
    assertThat(request("REPAIR SENDERS site2")).startsWith("DONE 1 rows sent again; now equal");
    assertThat(senders("Failures")).containsExactly("null", "null");
    assertThat(senders("Settings")).allMatch(all -> all.contains("2GB/day"));
  }

  /** Makes a request, and returns the state and the result of each edge as one line. */
  private static String request(String statement) throws Exception {
    String show = "SHOW SENDER REQUEST " + column(cloud, statement, "Id").get(0);
    eventually(() -> assertThat(column(cloud, show, "State")).doesNotContain("PENDING", "RUNNING"));
    try (Sql sql = Sql.at(cloud)) {
      Sql.Table table = sql.table(show);
      return table.rows().stream()
          .map(row -> table.value(row, "State") + " " + table.value(row, "Result"))
          .collect(Collectors.joining("\n"));
    }
  }

  private static List<String> senders(String column) throws Exception {
    List<String> values = new ArrayList<>(senders(column, "WHERE Name = 'site1'"));
    values.addAll(senders(column, "WHERE Name = 'site2'"));
    return values;
  }

  private static List<String> senders(String column, String where) throws Exception {
    return column(cloud, "SHOW SENDERS " + where, column);
  }
}
