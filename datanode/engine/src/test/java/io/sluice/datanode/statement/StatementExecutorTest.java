package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Columns, texts and codes are those a real IoTDB printed. */
class StatementExecutorTest extends ExecutedStatements {
  @Test
  void theUsersExampleIsReadBackOverBothRegions() throws Exception {
    usersExample();
    assertThat(ask("select ** from root.vehicle"))
        .isEqualTo(
            """
            |                    Time|root.vehicle.d0.s0|root.vehicle.d0.s1|root.vehicle.d1.s3|root.vehicle.d1.s2|
            |1970-01-01T00:00:00.001Z|                10|              null|              null|              null|
            |1970-01-01T00:00:00.002Z|                12|                12|              null|              null|
            |1970-01-01T00:00:00.003Z|              null|                14|              null|              null|
            |1970-01-01T00:00:00.004Z|              null|              null|              null|              16.0|
            |1970-01-01T00:00:00.005Z|              null|              null|              true|              18.0|
            |1970-01-01T00:00:00.006Z|              null|              null|             false|              null|
            """);
    assertThat(cluster.databases.get("root.vehicle"))
        .as("both regions hold a device, both were flushed")
        .allSatisfy(
            region -> {
              assertThat(region.entries).isNotEmpty();
              assertThat(region.flushes).hasValue(1);
            });
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void columnsFollowTheSelectListThenThePrefixes() throws Exception {
    usersExample();
    assertThat(ask("select s1, s0 from root.vehicle.d0 limit 1"))
        .startsWith("|                    Time|root.vehicle.d0.s1|root.vehicle.d0.s0|\n");
    assertThat(ask("select s0, s0, * from root.vehicle.d0 where time = 1"))
        .isEqualTo(
            """
            |                    Time|root.vehicle.d0.s0|root.vehicle.d0.s0|root.vehicle.d0.s0|root.vehicle.d0.s1|
            |1970-01-01T00:00:00.001Z|                10|                10|                10|              null|
            """);
    assertThat(ask("select * from root.vehicle.d1, root.vehicle.d0 limit 1"))
        .startsWith(
            "|                    Time|root.vehicle.d1.s3|root.vehicle.d1.s2|root.vehicle.d0.s0|");
  }

  @Test
  void rowsAreCutAndTurnedAround() throws Exception {
    usersExample();
    assertThat(ask("select s0,s3 from root.vehicle.* order by time desc limit 2 offset 1"))
        .isEqualTo(
            """
            |                    Time|root.vehicle.d0.s0|root.vehicle.d1.s3|
            |1970-01-01T00:00:00.005Z|              null|              true|
            |1970-01-01T00:00:00.002Z|                12|              null|
            """);
    assertThat(ask("select s0 from root.vehicle.d0 where time > 1 and time <= 2"))
        .endsWith("|1970-01-01T00:00:00.002Z|                12|\n");
    assertThat(ask("select s0 from root.vehicle.d0 limit 5 offset 7"))
        .isEqualTo("|Time|root.vehicle.d0.s0|\n");
  }

  @Test
  void whatIsMissingIsAnEmptyAnswerWithTheTimeAlone() throws Exception {
    assertThat(ask("select ** from root.vehicle")).isEqualTo("|Time|\n");
    usersExample();
    assertThat(ask("select nosuch from root.vehicle.d0")).isEqualTo("|Time|\n");
    assertThat(ask("select count(*) from root.nosuch")).isEqualTo("|Time|\n");
    assertThat(cluster.refreshes).as("another node may just have created it").isPositive();
  }

  @Test
  void countsAreOneRow() throws Exception {
    usersExample();
    assertThat(ask("select count(*) from root.vehicle.**"))
        .isEqualTo(
            """
            |count(root.vehicle.d0.s0)|count(root.vehicle.d0.s1)|count(root.vehicle.d1.s3)|count(root.vehicle.d1.s2)|
            |                        2|                        2|                        2|                        2|
            """);
    assertThat(ask("select count(s0) from root.vehicle.d0 where time >= 2"))
        .isEqualTo(
            """
            |count(root.vehicle.d0.s0)|
            |                        1|
            """);
  }

  @Test
  void decimalsComeBackAsTheyWere() throws Exception {
    run("insert into root.del.d(time,p) values(1,123456.789)");
    assertThat(ask("select p from root.del.d")).contains(" 123456.789|");
  }

  @Test
  void newSeriesGetTypesThatLoseNothing() throws Exception {
    run(
        "insert into root.del.d0(time,s0,s1) values(1,1,1),(2,2,2),(3,3,3)",
        "insert into root.del.d1(time,b,t,big,n) values(1,true,'12',16777217,NaN)");
    assertThat(ask("SHOW TIMESERIES root.del.d0.*"))
        .contains("|root.del.d0.s0| null|root.del|  DOUBLE| GORILLA|     SNAPPY|");
    assertThat(ask("SHOW TIMESERIES root.del.d1.*"))
        .contains("|  root.del.d1.b| null|root.del| BOOLEAN|     RLE|")
        .contains("|  root.del.d1.t| null|root.del|    TEXT|   PLAIN|")
        .contains("|root.del.d1.big| null|root.del|  DOUBLE| GORILLA|")
        .contains("|  root.del.d1.n| null|root.del|  DOUBLE| GORILLA|");
    assertThat(cluster.entries(LogEntry.InsertRows.class))
        .as("rows of one statement and region are one entry")
        .hasSize(2);
  }

  @Test
  void aValueThatIsNotOfItsSeriesTypeIsRefused() throws Exception {
    usersExample();
    refused(
        "insert into root.vehicle.d0(time,s0) values(9,'x')",
        "507: Fail to insert measurements [s0] caused by [data type is not consistent,"
            + " input x, registered INT32 of root.vehicle.d0.s0]");
    refused(
        "insert into root.vehicle.d0(time,s0) values(9,2147483648)",
        "507: Fail to insert measurements [s0] caused by [data type is not consistent,"
            + " input 2147483648, registered INT32 of root.vehicle.d0.s0. To store such values,"
            + " run ALTER TIMESERIES root.vehicle.d0.s0 SET DATA TYPE INT64]");
    refused(
        "insert into root.vehicle.d0(time,s0,s0) values(9,1,1)",
        "701: Insertion contains duplicated measurement: s0");
  }

  @Test
  void theOtherValuesOfARefusedRowAreWritten() throws Exception {
    usersExample();
    refused(
        "insert into root.vehicle.d0(time,s0,s1) values(9,'x','y'),(10,10,'z')",
        "507: Fail to insert measurements [s0] caused by [data type is not consistent,"
            + " input x, registered INT32 of root.vehicle.d0.s0]");
    assertThat(ask("select s0, s1 from root.vehicle.d0 where time > 8"))
        .endsWith(
            """
            |1970-01-01T00:00:00.009Z|              null|                 y|
            |1970-01-01T00:00:00.010Z|                10|                 z|
            """);
  }

  @Test
  void aNullAloneMakesNoSeries() throws Exception {
    refused(
        "insert into root.a.d(time,s1,s2) values(100,null,1),(101,null,2)",
        "507: Fail to insert measurements [s1] caused by [Path [root.a.d.s1] does not"
            + " exist, and its data type cannot be inferred from null]");
    run("insert into root.a.d(time,s3,s2) values(100,null,1),(101,7,null)");
    assertThat(ask("select count(**) from root.a"))
        .isEqualTo(
            "|count(root.a.d.s3)|count(root.a.d.s2)|\n|                 1|                 2|\n");
  }

  @Test
  void aTypeChangedElsewhereIsLookedUpAgain() throws Exception {
    usersExample();
    run("insert into root.vehicle.d0(time,s0) values(7,7)");
    FakeRegionAccess region = (FakeRegionAccess) cluster.regionOf("root.vehicle.d0");
    region.propose(
        new LogEntry.DeleteSeries(
            List.of(io.sluice.common.path.PathPattern.parse("root.vehicle.d0.s0"))));
    region.propose(
        new LogEntry.CreateSeries(
            List.of(
                new io.sluice.storage.point.SeriesInfo(
                    "root.vehicle.d0",
                    false,
                    DefaultStorage.standard()
                        .spec("s0", org.apache.tsfile.enums.TSDataType.INT64))),
            false));
    run("insert into root.vehicle.d0(time,s0) values(8,8)");
    assertThat(region.pointsOf("root.vehicle.d0", "s0")).isEqualTo(1);
  }

  @Test
  void deletionsReachTheRegionsThatHoldTheSeries() throws Exception {
    usersExample();
    run("DELETE FROM root.vehicle.d0.s0 where time < 2");
    assertThat(ask("select s0 from root.vehicle.d0")).doesNotContain(".001Z").contains(".002Z");
    assertThat(cluster.entries(LogEntry.DeleteData.class)).hasSize(1);
    run("DELETE FROM root.nosuch.**");
    run("DELETE TIMESERIES root.vehicle.d1.s2");
    assertThat(ask("select ** from root.vehicle"))
        .startsWith(
            "|                   "
                + " Time|root.vehicle.d0.s0|root.vehicle.d0.s1|root.vehicle.d1.s3|\n");
    refused(
        "DELETE TIMESERIES root.vehicle.d1.s2",
        "508: Timeseries [root.vehicle.d1.s2] does not exist or is represented by schema"
            + " template");
    run("DROP DATABASE root.vehicle");
    assertThat(ask("SHOW TIMESERIES")).hasLineCount(1);
    refused("DELETE DATABASE root.nosuch", "508: Path [root.nosuch] does not exist");
  }

  @Test
  void ofManyDatabasesAFewAreShown() throws Exception {
    run("CREATE DATABASE root.a", "CREATE DATABASE root.b", "CREATE DATABASE root.c");
    assertThat(ask("SHOW DATABASES root.* LIMIT 1 OFFSET 1")).hasLineCount(2).contains("root.b|");
    assertThat(ask("SHOW DATABASES DETAILS LIMIT 2")).hasLineCount(3);
  }

  @Test
  void aBatchKeepsGoingPastARefusal() throws Exception {
    usersExample();
    List<WriteOutcome> outcomes =
        executor.executeBatch(
            List.of(
                "insert into root.vehicle.d0(time,s0) values(20,1)",
                "insert into root.vehicle.d0(time,s0) values(21,'x')",
                "bogus statement",
                "CREATE DATABASE root.other",
                "insert into root.vehicle.d0(time,s0) values(22,1)",
                "show version"),
            new StatementContext("root", zone));
    assertThat(outcomes.stream().map(WriteOutcome::code))
        .containsExactly(200, 507, 700, 200, 200, 300);
    assertThat(ask("select s0 from root.vehicle.d0 where time >= 20")).hasLineCount(3);
  }
}
