package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of {@code docs/ingest/summaries.md}. {@code root.r} has the rows and {@code root.s} the
 * results.
 */
@Tag("queries")
@Tag("essential")
@Execution(ExecutionMode.CONCURRENT)
class SummaryRulesTest {
  private static final String SUM = "SELECT sum(v) INTO root.s.d(v) FROM root.r.a GROUP BY (10s)";
  private static final String TOTAL =
      "SELECT sum(v) INTO root.s.d(v) FROM root.r*.* GROUP BY (10s), LEVEL=0";
  private static final long DAY = 86_400;

  private Summaries db;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    db = new Summaries(folder);
  }

  @AfterEach
  void stop() {
    db.close();
  }

  private void insert(String device, String rows) throws StatusException {
    db.run("INSERT INTO " + device + "(time, v) VALUES " + rows);
  }

  private List<String> results() throws StatusException {
    return db.rows("SELECT * FROM root.s.d");
  }

  /** Makes the next run take all rows of {@code root.r} for new ones. */
  private void blurHistory() throws Exception {
    insert("root.r.a", "(@999999, 0)");
    db.merge("root.r");
    db.restart();
  }

  @Test
  void queriesUnderTheirOwnWildcardReadNoResultThatDependsOnThem() throws Exception {
    insert("root.r.`oven 1`", "(@1, 4)");
    List<Summaries.Query> queries =
        List.of(
            db.register(
                "total",
                "SELECT sum(v) INTO root.r.total(v) FROM root.r.* GROUP BY (10s), LEVEL=1"),
            db.register(
                "mean",
                "SELECT avg(v) INTO root.r.${2}_mean(v) FROM root.r.* GROUP BY (10s) ALIGN BY DEVICE"),
            db.register(
                "peak",
                "SELECT max_value(v) INTO root.r.peak(v) FROM root.r.total GROUP BY (10s)"));
    for (int second = 10; second <= 30; second += 10) {
      for (Summaries.Query query : queries) {
        query.runAt(second);
      }
    }
    assertThat(db.rows("SELECT v FROM root.r.*")).containsExactly("0=4.0,4.0,4.0,", "1=,,,4.0");

    db.run("DROP CQ peak");
    insert("root.r.`oven 1`", "(@2, 1)");
    queries.get(0).runAt(40);
    assertThat(db.rows("SELECT v FROM root.r.total")).containsExactly("0=5.0");
  }

  @Test
  void aQueryThatCouldReadOnlyItsOwnResultsIsRejected() throws Exception {
    db.register("there", SUM);
    assertThatThrownBy(
            () ->
                db.register("back", "SELECT sum(v) INTO root.r.a(v) FROM root.s.d GROUP BY (10s)"))
        .hasMessageContaining("only its own results");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE TIMESERIES root.r2.c.v", "DELETE FROM root.r2.c.v", ""})
  void totalsKeepARetiredSeriesAndFollowLateRowsAfterItsEnd(String retirement) throws Exception {
    Summaries.Query query = db.create("", TOTAL);
    insert("root.r.a", "(@1, 1), (@11, 1), (@21, 1)");
    insert("root.r2.c", "(@1, 100), (@11, 100)");
    query.runAt(30);

    if (retirement.isEmpty()) {
      db.deleteDatabase("root.r2");
    } else {
      db.run(retirement);
    }
    insert("root.r.a", "(@12, 1), (@22, 1)");
    query.runAt(40);
    assertThat(query.skipped()).containsExactly("DELETED 10-20");
    blurHistory();
    query.recompute(0, 50, /* force= */ false);
    assertThat(results()).containsExactly("0=101.0", "10=101.0", "20=2.0");

    query.recompute(10, 50, /* force= */ true);
    assertThat(results()).containsExactly("0=101.0", "10=2.0", "20=2.0");
    assertThat(query.skipped()).containsExactly("DELETED 0-10");
  }

  @Test
  void aCorrectionWarnsOfAPipeThatCannotRemoveItsSummaries() throws Exception {
    String correction = "DELETE FROM root.r.a.v WHERE time = @1";
    insert("root.r.a", "(@1, 1)");
    db.register("sums", SUM);
    db.run(
        "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port=1)",
        "CREATE PIPE mirror TO cloud WITH SyncDelOp=true");
    assertThat(db.note(correction)).isEmpty();

    db.run("CREATE PIPE archive TO cloud");
    assertThat(db.note(correction)).startsWith("A pipe without SyncDelOp sends summaries");
    assertThat(db.note("DELETE FROM root.r.a.v WHERE time < @1")).isEmpty();
  }

  @Test
  void aFreedTotalIsNotComputedAgainWithoutItsRetiredSeries() throws Exception {
    Summaries.Query query = db.create("", TOTAL);
    insert("root.r.a", "(@1, 1)");
    insert("root.r.c", "(@1, 100)");
    query.runAt(10);
    db.run("DELETE TIMESERIES root.r.c.v");
    db.removeExpired("root.s", "root.s.d", 10);
    insert("root.r.a", "(@2, 1)");
    query.runAt(20);
    assertThat(results()).isEmpty();
    assertThat(query.skipped()).containsExactly("DELETED 0-10");
  }

  @Test
  void aSeriesThatWasEmptiedBeforeTheQueryBlocksNoOther() throws Exception {
    insert("root.r.a", "(@1, 1)");
    insert("root.r.c", "(@1, 100)");
    db.run("DELETE FROM root.r.c.v");
    Summaries.Query query = db.create("", TOTAL);
    query.runAt(10);
    insert("root.r.a", "(@2, 1)");
    query.runAt(20);
    assertThat(results()).containsExactly("0=2.0");
  }

  @Test
  void aMergeTouchesNoResultAndADeletedTargetIsRebuilt() throws Exception {
    Summaries.Query query = db.create("", SUM);
    insert("root.r.a", "(@1, 1), (@11, 2)");
    db.merge("root.r");
    query.runAt(20);
    db.run("DELETE FROM root.s.d.v WHERE time < @10");
    blurHistory();
    query.runAt(30);
    insert("root.s.d", "(@10, -1)");
    insert("root.r.a", "(@31, 3)");
    db.merge("root.r");
    query.runAt(40);
    assertThat(results()).containsExactly("10=-1.0", "30=3.0");

    db.run("DELETE TIMESERIES root.s.d.v");
    query.runAt(50);
    assertThat(results()).containsExactly("0=1.0", "10=2.0", "30=3.0");
    db.deleteDatabase("root.s");
    query.runAt(60);
    assertThat(results()).containsExactly("0=1.0", "10=2.0", "30=3.0");
  }

  @Test
  void anUpgradeListsDifferingResultsAndOnlyAWriteOrARequestReplacesThem() throws Exception {
    insert("root.r.a", "(@1, 1), (@11, 2), (@21, 3)");
    insert("root.s.d", "(@0, 24), (@10, 40)");
    Summaries.Query query = db.create("", SUM);
    query.progress = QueryProgress.from(Summaries.ms(20));
    query.runAt(30);
    blurHistory();
    query.runAt(40);
    assertThat(results()).containsExactly("0=24.0", "10=40.0", "20=3.0");
    assertThat(query.skipped()).containsExactly("INHERITED 0-20");

    insert("root.r.a", "(@2, 1)");
    query.recompute(10, 50, /* force= */ false);
    assertThat(results()).containsExactly("0=2.0", "10=2.0", "20=3.0");
    assertThat(query.skipped()).isEmpty();
  }

  @Test
  void aSpareMachineStoresNoZerosForTheTimeBeforeItsFirstRow() throws Exception {
    Summaries.Query query = db.create("", SUM.replace("sum", "count"));
    query.runAt(10);
    insert("root.r.a", "(@501, 1)");
    query.runAt(520);
    assertThat(results()).containsExactly("500=1", "510=0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      sum(v)                                         | 86400=2.0 172800=4.0 | EXPIRED 0-86400
      counter_increase(v)                            | 172800=2.0           | EXPIRED 0-172800
      time_integral(v, 'method'='step', 'unit'='1d') | 172800=3.0           | EXPIRED 0-172800
      """)
  void aWindowThatNeedsAnExpiredRowIsListedInsteadOfStored(
      String column, String stored, String skipped) throws Exception {
    insert("root.r.a", "(@1, 1), (@%d, 2), (@%d, 4)".formatted(DAY * 3 / 2, DAY * 5 / 2));
    db.expireBefore("root.r", DAY / 2);
    Summaries.Query query =
        db.create("", "SELECT " + column + " INTO root.s.d(v) FROM root.r.a GROUP BY (1d)");
    query.runAt(3 * DAY);
    assertThat(results()).containsExactly(stored.split(" "));
    assertThat(query.skipped()).containsExactly(skipped);
  }

  @Test
  void oneQuerySummarizesAllMeasurementsDespiteATextAndAWrongTarget() throws Exception {
    db.run(
        "INSERT INTO root.r.d(time, a, b, c) VALUES (@1, 1, 2, 'open')",
        "INSERT INTO root.r.d.e(time, a) VALUES (@1, 3)",
        "INSERT INTO root.t.d(time, a) VALUES (@0, true)");
    db.register("all_series", "SELECT avg(*) INTO root.s.::(::) FROM root.r.** GROUP BY (10s)")
        .runAt(10);
    Summaries.Query byDevice =
        db.register(
            "devices",
            "SELECT avg(*) INTO root.t.::(::) FROM root.r.** GROUP BY (10s) ALIGN BY DEVICE");
    byDevice.runAt(10);

    assertThat(db.rows("SELECT d.a, d.b, d.e.a FROM root.s")).containsExactly("0=1.0,2.0,3.0");
    assertThat(db.rows("SELECT d.a, d.b, d.e.a FROM root.t")).containsExactly("0=true,2.0,3.0");
    assertThat(byDevice.progress.leftOut()).isEqualTo(2);
  }

  @Test
  void noSeriesOrQueryTakesOverATargetSilently() throws Exception {
    insert("root.r.old.d", "(@1, 1)");
    Summaries.Query query =
        db.register("sums", "SELECT sum(v) INTO root.s.${3}(::) FROM root.r.*.* GROUP BY (10s)");
    query.runAt(10);
    insert("root.r.new.d", "(@1, 100)");
    insert("root.r.old.d", "(@11, 2)");
    query.runAt(20);
    assertThat(results()).containsExactly("0=1.0");

    db.run("DELETE TIMESERIES root.r.new.d.v");
    insert("root.r.text.e", "(@1, 'a')");
    insert("root.r.text.f", "(@1, 'a')");
    query.runAt(30);
    assertThat(results()).containsExactly("0=1.0", "10=2.0");
    assertThat(db.note("CREATE CQ other BEGIN " + SUM + " END"))
        .contains("sums can have the same targets");
  }

  @Test
  void aRecomputationKeepsTheResultsOfAPredecessor() throws Exception {
    insert("root.s.d", "(@0, 24), (@20, 7)");
    insert("root.r.a", "(@11, 1)");
    Summaries.Query query = db.create("", SUM);
    query.runAt(30);
    query.recompute(0, 40, /* force= */ false);
    assertThat(results()).containsExactly("0=24.0", "10=1.0");
    assertThat(query.skipped()).containsExactly("DELETED 0-10");
  }

  @Test
  void expiredRowsStayLostForTheirOwnDeviceAfterItsTtlIsGone() throws Exception {
    Summaries.Query query =
        db.create("", "SELECT sum(v) INTO root.s.d(${2}) FROM root.r.* GROUP BY (10s)");
    for (char name = 'a'; name <= 'f'; name++) {
      insert("root.r." + name, "(@1, 1), (@11, 1)");
    }
    query.runAt(10);
    db.removeExpired("root.r", "root.r.a", 10);
    for (char name = 'a'; name <= 'f'; name++) {
      insert("root.r." + name, "(@2, 5)");
    }
    query.runAt(15);
    assertThat(db.rows("SELECT a, b, c, d, e, f FROM root.s.d"))
        .containsExactly("0=1.0,6.0,6.0,6.0,6.0,6.0");
    assertThat(query.skipped()).containsExactly("EXPIRED 0-10");
  }

  @Test
  void aCleanupOfASenderIncludesRowsThatNeverArrived() throws Exception {
    Summaries.Query query = db.create("", SUM);
    insert("root.r.a", "(@6, 1), (@11, 1)");
    var cleanup =
        new Deletion(
            TimeRange.before(Summaries.ms(5)),
            /* series= */ false,
            List.of(new Deletion.Device("root.r.a", List.of("v"))));
    var sender = new Source(new UUID(1, 1), new UUID(2, 2));
    db.cluster
        .node(1)
        .clusterRegions
        .regionForWriting("root.r.a")
        .propose(new LogEntry.LoadDeletion(sender, null, new AppliedPosition(1, 1, 5), cleanup))
        .join();
    query.runAt(20);
    assertThat(results()).containsExactly("10=1.0");
    assertThat(query.skipped()).containsExactly("CLEANED_UP 0-10");
  }

  @Test
  void aSiteIncludesTheSeriesDirectlyBelowIt() throws Exception {
    insert("root.r", "(@1, 1)");
    insert("root.r.d", "(@1, 2)");
    db.register("site", "SELECT avg(**) INTO root.s.::(::) FROM root.r GROUP BY (10s)").runAt(10);
    assertThat(db.rows("SELECT v, d.v FROM root.s")).containsExactly("0=1.0,2.0");
  }

  @Test
  void aWildcardWidensAllDevicesOrNone() throws Exception {
    String query = "SELECT v FROM root.r.* ALIGN BY DEVICE";
    db.run(
        "CREATE TIMESERIES root.r.a.v INT32",
        "CREATE TIMESERIES root.r.b.v INT64",
        "CREATE TIMESERIES root.r.b.w TEXT");
    insert("root.r.a", "(@1, 1)");
    assertThatThrownBy(() -> db.run("ALTER TIMESERIES root.r.** SET DATA TYPE INT64"))
        .hasMessageContaining("root.r.b.w");
    assertThatThrownBy(() -> db.rows(query))
        .hasMessageContaining("v is INT32 in root.r.a, but INT64 in root.r.b");

    assertThat(db.note("ALTER TIMESERIES root.r.*.v SET DATA TYPE INT64"))
        .isEqualTo("Changed 1 of 2 series.");
    assertThat(db.rows(query)).containsExactly("1=root.r.a,1");
  }

  @Test
  void anOverflowInOneDeviceFailsTheRunAfterTheOthersAreStored() throws Exception {
    db.run("CREATE TIMESERIES root.r.a.v INT32", "CREATE TIMESERIES root.r.d.v INT32");
    insert("root.r.a", "(@1, -2000000000), (@2, 2000000000)");
    insert("root.r.d", "(@1, 1), (@2, 3)");
    Summaries.Query query =
        db.create(
            "",
            "SELECT sum(difference(v)) INTO root.s.::(v) FROM root.r.* GROUP BY (10s) ALIGN BY DEVICE");
    assertThatThrownBy(() -> query.runAt(10)).hasMessageContaining("root.r.a.v");
    assertThat(results()).containsExactly("0=2.0");
  }

  @Test
  void aQueryThatFollowsTheClockStartsFromTheWindowBeforeItsRange() throws Exception {
    String select =
        "SELECT count(v) INTO root.s.d(v) FROM root.r.a WHERE diff(v) > 0 GROUP BY (10s)";
    insert("root.r.a", "(@1, 1), (@5, 2), (@11, 3), (@15, 4)");
    assertThat(db.note("CREATE CQ q BEGIN " + select + " END")).contains("only its RANGE", "diff");
    db.create("", select).runAt(20);
    assertThat(results()).containsExactly("0=1", "10=2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      counter_increase(v)                                   | 10=6.0 30=9.0
      counter_increase(v, 'tolerance'='0')                  | 10=101.0 30=10.0
      counter_increase(v, 'tolerance'='1')                  | 10=5.0 30=10.0
      counter_increase(v, 'tolerance'='1', 'wrapsAt'='100') | 10=5.0 30=15.0
      """)
  void aCounterSurvivesResetsNoiseAndOverflows(String column, String expected) throws Exception {
    insert(
        "root.r.a", "(@1, 90), (@2, NaN), (@11, 96), (@12, 95), (@31, 3), (@32, NaN), (@33, 10)");
    assertThat(db.rows("SELECT " + column + " FROM root.r.a GROUP BY ([@10, @40), 10s)"))
        .containsExactly(expected.split(" "));
  }
}
