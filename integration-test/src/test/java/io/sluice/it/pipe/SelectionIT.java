package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.rows;
import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Selections, ALTER PIPE and downsampling, as the manual describes them. */
@Tag("pipes")
class SelectionIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode edgeNode;
  private static Sql edge;
  private static Sql cloud;

  @BeforeAll
  static void start() throws Exception {
    EdgeAndCloud both = EdgeAndCloud.start(CLUSTERS);
    edgeNode = both.edge().dataNodes().get(0);
    edge = both.atEdge();
    cloud = both.atCloud();
    edge.run("CREATE PIPESINK cloud AS IoTDB (port=" + both.cloud().clientPort(0) + ")");
  }

  @AfterEach
  void dropPipe() throws Exception {
    edge.run("DROP PIPE p");
  }

  @AfterAll
  static void disconnect() throws Exception {
    edge.close();
    cloud.close();
  }

  private static List<String> names(Sql sql, String query) throws Exception {
    return sql.table(query).rows().stream().map(row -> row.get(0)).toList();
  }

  private static void assertVerified() throws Exception {
    Sql.Table result = edge.table("VERIFY PIPE p");
    assertThat(result.rows())
        .isNotEmpty()
        .allMatch(row -> result.value(row, "Note").startsWith("equal"));
  }

  @Test
  void aRunningPipeWithAPrefixFollowsItsSelection() throws Exception {
    edge.run(
        "CREATE TIMESERIES root.line.press.secret(temp) INT32",
        "INSERT INTO root.line.press(time, secret) VALUES (10, 1)",
        "INSERT INTO root.line.oven(time, temp, rpm) ALIGNED VALUES (5, 1, 1), (10, 1, 1), (20, 1, 1)",
        "INSERT INTO root.lab.probe(time, temp) VALUES (10, 1)",
        "INSERT INTO root.private.d(time, temp) VALUES (10, 1)",
        "CREATE PIPE p TO cloud FROM (SELECT temp FROM root.line.** WHERE time >= 10 AND time < 20)"
            + " WITH prefix='root.site17', SyncDelOp=true",
        "START PIPE p");
    assertVerified();
    rows(cloud, "SELECT ** FROM root.site17", "10");
    assertThat(names(cloud, "SHOW TIMESERIES root.site17.**"))
        .as("an alias is not matched")
        .containsExactly("root.site17.line.oven.temp");
    assertThat(names(cloud, "SHOW DATABASES root.site17.**")).containsExactly("root.site17.line");

    cloud.run("DELETE FROM root.site17.line.oven.temp");
    edge.run("ALTER PIPE p FROM (SELECT temp, rpm FROM root.line.**, root.lab.* WHERE time < 20)");
    rows(cloud, "SELECT rpm FROM root.site17.line.oven", "5", "10");
    rows(cloud, "SELECT temp FROM root.site17.lab.probe", "10");
    rows(cloud, "SELECT temp FROM root.site17.line.oven", "5");
    edge.table("REPAIR PIPE p");
    assertVerified();
    assertThat(names(cloud, "SHOW TIMESERIES root.site17.**"))
        .containsExactlyInAnyOrder(
            "root.site17.line.oven.temp",
            "root.site17.line.oven.rpm",
            "root.site17.lab.probe.temp");

    edge.run(
        "ALTER PIPE p FROM (SELECT temp FROM root.line.oven WHERE time >= 5 AND time < 1500)",
        "DELETE DATABASE root.lab",
        "INSERT INTO root.line.oven(time, temp, rpm) ALIGNED VALUES (15, 1, 1)");
    assertVerified();
    rows(cloud, "SELECT temp FROM root.site17.line.oven", "5", "10", "15", "20");
    rows(cloud, "SELECT rpm FROM root.site17.line.oven", "5", "10");
    rows(cloud, "SELECT temp FROM root.site17.lab.probe", "10");

    assertThat(edge.refusal("ALTER PIPE p WITH prefix='root.b'")).contains("cannot be changed");
    assertThat(edge.refusal("ALTER PIPE p FROM (SELECT temp FROM root.line.* WHERE temp > 1)"))
        .contains("filters by value");
    String definition = edge.table("SHOW CREATE PIPE p").only("Statement");
    assertThat(definition)
        .isEqualTo(
            "CREATE PIPE `p` TO `cloud` FROM (SELECT line.oven.temp FROM root WHERE time >="
                + " 1970-01-01T00:00:00.005Z AND time < 1970-01-01T00:00:01.500Z) WITH"
                + " SyncDelOp=true, SyncProperties=false, prefix='root.site17'");
    edge.run("DROP PIPE p", definition);
    assertThat(edge.table("SHOW CREATE PIPE p").only("Statement")).isEqualTo(definition);
  }

  @Test
  void theFirstWritesToANewDatabaseAreNotHistoryOfAnAlteredPipe() throws Exception {
    edge.run(
        "CREATE PIPE p TO cloud FROM (SELECT rpm FROM root.*.fresh) WITH SyncDelOp=false",
        "ALTER PIPE p FROM (SELECT temp FROM root.*.fresh)");
    for (int i = 0; i < 5; i++) {
      edge.run(
          "INSERT INTO root.new" + i + ".fresh(time, temp) VALUES (1, 1)",
          "DELETE FROM root.new" + i + ".fresh.temp");
    }
    edge.run("START PIPE p");

    for (int i = 0; i < 5; i++) {
      rows(cloud, "SELECT temp FROM root.new" + i + ".fresh", "1");
    }
  }

  @Test
  void noStatementDiscardsUnsentRowsSilently() throws Exception {
    String select = "FROM (SELECT %s FROM root.mill.d)";
    cloud.run("CREATE TIMESERIES root.mill.d.c TEXT");
    edge.run(
        "CREATE PIPE first TO cloud " + select.formatted("a"),
        "DROP PIPE first",
        "INSERT INTO root.mill.d(time, a, b, c) VALUES (1, 1, 1, 1)",
        "DELETE FROM root.mill.d.b",
        "INSERT INTO root.mill.d(time, b) VALUES (2, 1)",
        "CREATE PIPE p TO cloud " + select.formatted("a, b, c") + " WITH SyncDelOp=true");
    String narrow = "ALTER PIPE p " + select.formatted("a, c");
    edge.run("FLUSH");
    assertThat(edge.refusal(narrow)).contains("repeats deletions in root.mill");
    edge.run("START PIPE p");
    edge.table("REPAIR PIPE p FORCE");
    rows(cloud, "SELECT b FROM root.mill.d", "2");
    edge.run(narrow);

    assertThat(edge.refusal("DELETE DATABASE root.mill")).contains("root.mill.d.c", "FORCE");
    rows(edge, "SELECT c FROM root.mill.d", "1");
    edge.run("DELETE DATABASE root.mill FORCE");
    assertThat(edgeNode.home().resolve("logs/standalone/node.log"))
        .content()
        .contains("1 quarantined series, such as root.mill.d.c");
  }

  @Test
  void onlyTheOutputOfAContinuousQueryIsSent() throws Exception {
    long second = System.currentTimeMillis() / 1_000 * 1_000;
    edge.run(
        "INSERT INTO root.plant.oven(time, temp) VALUES ("
            + second
            + ", 10), ("
            + (second + 1)
            + ", 20)",
        "CREATE CONTINUOUS QUERY downsample RESAMPLE EVERY 1s RANGE 5m BEGIN"
            + " SELECT avg(temp), max_value(temp) INTO root.summary.oven(temp_avg, temp_max)"
            + " FROM root.plant.oven GROUP BY (1s) END",
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.summary)",
        "START PIPE p");
    soon(
        () ->
            assertThat(cloud.table("SELECT temp_avg, temp_max FROM root.summary.oven").rows())
                .containsExactly(List.of(Long.toString(second), "15.0", "20.0")));
    assertThat(names(cloud, "SHOW DATABASES")).doesNotContain("root.plant");
    assertThat(edge.table("SHOW PIPE p DETAILS").rows())
        .allMatch(row -> row.get(1).equals("root.summary"));
  }

  @Test
  void aCleanupKeepsItsMeaningThroughAPipeWithAStartTime() throws Exception {
    edge.run(
        "INSERT INTO root.meters.m(time, kwh) VALUES (10000, 1), (10500, 1), (11000, 1), (11500, 1)",
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.meters WHERE time >= 5000) WITH SyncDelOp=true",
        "START PIPE p");
    cloud.run(
        "CREATE CQ sums BEGIN SELECT sum(kwh) INTO root.sums.m(kwh) FROM root.meters.m GROUP BY (1s) END");
    String sums = "SELECT kwh FROM root.sums.m";
    soon(
        () ->
            assertThat(cloud.table(sums).rows())
                .containsExactly(List.of("10000", "2.0"), List.of("11000", "2.0")));

    edge.run(
        "DELETE FROM root.meters.m.kwh WHERE time < 10500",
        "DELETE FROM root.meters.m.kwh WHERE time = 11500");
    soon(
        () ->
            assertThat(cloud.table(sums).rows())
                .containsExactly(List.of("10000", "2.0"), List.of("11000", "1.0")));

    cloud.run("RECOMPUTE CQ sums FORCE WHERE time < 11000", "DROP CQ sums");
    assertThat(cloud.table(sums).rows())
        .containsExactly(List.of("10000", "1.0"), List.of("11000", "1.0"));
  }
}
