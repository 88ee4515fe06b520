package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.routing.ClusterRegions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each test has databases of its own: {@code root.rN} for the rows and {@code root.sN} for results.
 */
class WindowRunTest {
  private static final long YEAR_1970 = -Summaries.START_MS / 1_000;

  private static Summaries db;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    db = new Summaries(folder);
  }

  @AfterAll
  static void stop() {
    db.close();
  }

  private static Summaries.Query sums(int test, String clauses) {
    return db.create(
        clauses,
        "SELECT sum(v) INTO root.s%1$d.d(v) FROM root.r%1$d.d GROUP BY (10s)".formatted(test));
  }

  @Test
  void onlyFinishedWindowsOnOneGridAreStoredAndLateRowsCount() throws Exception {
    Summaries.Query query = sums(1, "RESAMPLE EVERY 2s RANGE 20s");
    db.run("INSERT INTO root.r1.d(time, v) VALUES (@1, 1), (@9, 2), (@11, 4), (@25, 8)");
    for (int second = 2; second <= 26; second += 2) {
      query.runAt(second);
    }
    assertThat(db.rows("SELECT v FROM root.s1.d")).containsExactly("0=3.0", "10=4.0");

    db.run("INSERT INTO root.r1.d(time, v) VALUES (@-86400, 16), (@1, 32)", "FLUSH");
    query.runAt(30);

    assertThat(db.rows("SELECT v FROM root.s1.d"))
        .containsExactly("-86400=16.0", "0=34.0", "10=4.0", "20=8.0");
  }

  @Test
  void aRunReadsOnlyChangedWindowsAndWritesOnlyDifferences() throws Exception {
    Summaries.Query query =
        db.create(
            "", "SELECT sum(v) INTO root.s2.::(v) FROM root.r2.* GROUP BY (10s) ALIGN BY DEVICE");
    db.run(
        "INSERT INTO root.r2.a(time, v) VALUES (@1, 1), (@5000, 1)",
        "INSERT INTO root.r2.b(time, v) VALUES (@1, 1)");
    query.runAt(6_000);
    // These marks survive only in windows that are not computed again.
    db.run(
        "INSERT INTO root.s2.a(time, v) VALUES (@5000, -1)",
        "INSERT INTO root.s2.b(time, v) VALUES (@0, -1)");

    db.run("INSERT INTO root.r2.a(time, v) VALUES (@2, 1)");
    query.runAt(6_010);
    assertThat(db.rows("SELECT a.v, b.v FROM root.s2")).containsExactly("0=2.0,-1.0", "5000=-1.0,");

    List<PathPattern> results = List.of(PathPattern.parse("root.s2.**"));
    ClusterRegions regions = db.cluster.node(1).clusterRegions;
    Map<UUID, LogPosition> before = RegionHistories.positions(regions, results);
    db.run("INSERT INTO root.r2.a(time, v) VALUES (@2, 1)");
    query.runAt(6_020);
    assertThat(RegionHistories.positions(regions, results)).isEqualTo(before);
  }

  @Test
  void aCorrectionChangesResultsAndACleanupDoesNot() throws Exception {
    Summaries.Query query = sums(3, "");
    db.run(
        "INSERT INTO root.r3.d(time, v) VALUES (@1, 1), (@11, 1), (@15, 2), (@21, 1), (@25, 2), (@31, 1), (@41, 1)");
    query.runAt(50);

    db.run(
        "DELETE FROM root.r3.d.v WHERE time < @12",
        "DELETE FROM root.r3.d.v WHERE time > @22 AND time < @41",
        "INSERT INTO root.r3.d(time, v) VALUES (@2, 8), (@16, 8)");
    query.runAt(60);
    assertThat(db.rows("SELECT v FROM root.s3.d"))
        .containsExactly("0=1.0", "10=3.0", "20=1.0", "40=1.0");

    db.run("DELETE FROM root.r3.d.v WHERE time > 0");
    query.runAt(70);
    assertThat(db.rows("SELECT v FROM root.s3.d")).containsExactly("0=1.0", "10=3.0");
  }

  @Test
  void aWindowThatHasBegunToExpireKeepsItsResult() throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    long day = (nowMs - Summaries.START_MS) / 86_400_000 - 2;
    long start = day * 86_400;
    Summaries.Query query =
        db.create("", "SELECT sum(v) INTO root.s4.d(v) FROM root.r4.d GROUP BY (1d)");
    db.run(
        "INSERT INTO root.r4.d(time, v) VALUES (@%d, 1), (@%d, 2)"
            .formatted(start, start + 80_000));
    query.runAt(start + 86_400);

    db.expireBefore("root.r4", start + 40_000);
    db.run("INSERT INTO root.r4.d(time, v) VALUES (@%d, 4)".formatted(start + 80_001));
    query.runAt(start + 2 * 86_400);

    assertThat(db.rows("SELECT v FROM root.r4.d")).hasSize(2);
    assertThat(db.rows("SELECT v FROM root.s4.d")).containsExactly(start + "=3.0");
  }

  @Test
  void theClockMayBeUnsetJumpAheadAndGoBack() throws Exception {
    Summaries.Query query =
        db.create("", "SELECT count(v) INTO root.s5.d(v) FROM root.r5.d GROUP BY (10s)");
    query.progress = QueryProgress.from(0);
    db.run("INSERT INTO root.r5.d(time, v) VALUES (1, 1), (@1, 1), (@11, 1), (@21, 1)");
    query.runAt(YEAR_1970 + 10);
    assertThat(db.rows("SELECT v FROM root.s5.d")).containsExactly(YEAR_1970 + "=1", "0=1", "10=1");

    query.runAt(1_000_000_000);
    query.runAt(30);
    db.run("INSERT INTO root.r5.d(time, v) VALUES (@31, 1), (@51, 1)");
    query.runAt(50);

    assertThat(db.rows("SELECT v FROM root.s5.d WHERE time >= @0"))
        .containsExactly("0=1", "10=1", "20=1", "30=1", "40=0", "999999990=0");
  }

  @Test
  void aRestoredSenderLeavesTheWindowsAloneThatItMayHaveSent() throws Exception {
    Summaries.Query query =
        db.create("", "SELECT count(v) INTO root.s6.d(v) FROM root.r6.d GROUP BY (10s)");
    db.run("INSERT INTO root.r6.d(time, v) VALUES (@1, 1), (@11, 1)");
    query.runAt(10);

    query.progress = query.progress.restored(Summaries.ms(12), Long.MAX_VALUE);
    query.runAt(YEAR_1970);
    query.runAt(45);
    db.run("INSERT INTO root.r6.d(time, v) VALUES (@2, 1), (@22, 1), (@46, 1)");
    query.runAt(50);

    assertThat(db.rows("SELECT v FROM root.s6.d")).containsExactly("0=2", "40=1");
    assertThat(query.progress.lost())
        .containsExactly(new TimeRange(Summaries.ms(10), Summaries.ms(40) - 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7  | SELECT avg(a.t), avg(a.u), avg(b.t), avg(b.u) INTO $S.a(t, u), $S.b(t, u) FROM $R GROUP BY (10s) | 0
          8  | SELECT avg(t), avg(u) INTO $S.a(t), $S.b(t), $S.a(u), $S.b(u) FROM $R.a, $R.b GROUP BY (10s)     | 0
          9  | SELECT avg(t) AS t, avg(u) AS u INTO $S.::(::) FROM $R.* GROUP BY (10s) ALIGN BY DEVICE          | 1
          11 | SELECT avg(t), avg(u) INTO $S.${2}(t, u) FROM $R.* WHERE t != 0 GROUP BY (10s) ALIGN BY DEVICE    | 1
          12 | SELECT avg(t), avg(u) INTO $S.a(t, u), $S.b(t, u) FROM $R.b, $R.a GROUP BY (10s) ALIGN BY DEVICE | 0
          """)
  void aDeletedSeriesAndANewTextStopNothingElse(int test, String select, int leftOut)
      throws Exception {
    UnaryOperator<String> own =
        sql -> sql.replace("$R", "root.r" + test).replace("$S", "root.s" + test);
    Summaries.Query query = db.create("", own.apply(select));
    db.run(
        own.apply("INSERT INTO $R.a(time, t, u) VALUES (@1, 1, 2), (@11, 1, 2)"),
        own.apply("INSERT INTO $R.b(time, t, u) VALUES (@1, 3, 4), (@11, 3, 4)"));
    query.runAt(10);

    db.run(
        own.apply("DELETE TIMESERIES $R.a.u"),
        own.apply("INSERT INTO $R.a(time, t) VALUES (@2, 3)"),
        own.apply("INSERT INTO $R.b(time, note) VALUES (@12, 'open')"),
        own.apply("INSERT INTO $R.c(time, t) VALUES (@12, 'unavailable')"));
    query.runAt(20);

    assertThat(db.rows(own.apply("SELECT a.t, a.u, b.t, b.u FROM $S")))
        .containsExactly("0=2.0,2.0,3.0,4.0", "10=1.0,,3.0,4.0");
    assertThat(query.progress.leftOut()).as(query.progress.leftOutCause()).isEqualTo(leftOut);
  }

  @Test
  void aTextDoesNotStopAnAverageOverManyDevices() throws Exception {
    Summaries.Query query =
        db.create(
            "", "SELECT avg(v) INTO root.s10.all(v) FROM root.r10.* GROUP BY (10s), LEVEL = 1");
    db.run(
        "INSERT INTO root.r10.a(time, v) VALUES (@1, 1)",
        "INSERT INTO root.r10.b(time, v) VALUES (@1, 2)",
        "INSERT INTO root.r10.c(time, v) VALUES (@1, 'unavailable')");

    query.runAt(10);

    assertThat(db.rows("SELECT v FROM root.s10.all")).containsExactly("0=1.5");
    assertThat(query.progress.leftOutCause()).startsWith("root.r10.c.v: ");
  }

  @Test
  void aSeriesThatWasLeftOutGetsItsHistoryOnceItsTargetFits() throws Exception {
    Summaries.Query query =
        db.create(
            "", "SELECT sum(v) INTO root.s13.::(v) FROM root.r13.* GROUP BY (10s) ALIGN BY DEVICE");
    db.run(
        "INSERT INTO root.r13.a(time, v) VALUES (@1, 1)",
        "INSERT INTO root.r13.b(time, v) VALUES (@1, 2)",
        "INSERT INTO root.s13.b(time, v) VALUES (@0, true)");
    query.runAt(10);
    assertThat(query.progress.leftOutCause()).contains("root.r13.b.v", "BOOLEAN");

    db.run("DELETE TIMESERIES root.s13.b.v");
    query.runAt(20);

    assertThat(db.rows("SELECT a.v, b.v FROM root.s13")).containsExactly("0=1.0,2.0");
  }

  @Test
  void calendarDaysEndAtLocalMidnight() throws Exception {
    Summaries.Query query =
        db.create(
            "",
            "SELECT count(v) INTO root.s14.d(v) FROM root.r14.d GROUP BY (DAY, 'Europe/Berlin')");
    // Sunday has 23 hours.
    long sunday = 6 * 86_400 - 3_600;
    long monday = sunday + 23 * 3_600;
    query.progress = QueryProgress.from(Summaries.ms(sunday));
    db.run(
        "INSERT INTO root.r14.d(time, v) VALUES (@%d, 1), (@%d, 1), (@%d, 1)"
            .formatted(sunday, monday - 1, monday));
    query.runAt(monday - 1);
    assertThat(db.rows("SELECT v FROM root.s14.d")).isEmpty();

    query.runAt(monday);

    assertThat(db.rows("SELECT v FROM root.s14.d")).containsExactly(sunday + "=2");
  }

  @Test
  void aQueryWithoutWindowsMakesUpForMissedRunsButNotForDecades() throws Exception {
    Summaries.Query query =
        db.create("RESAMPLE EVERY 10s", "SELECT v, w INTO root.s15.d(v, w) FROM root.r15.d");
    db.run("INSERT INTO root.r15.d(time, v) VALUES (@1, 1), (@21, 2), (@31, 3), (@999999999, 4)");

    query.runAt(30);
    query.runAt(1_000_000_000);

    assertThat(db.rows("SELECT v FROM root.s15.d"))
        .containsExactly("1=1.0", "21=2.0", "999999999=4.0");
  }

  /** The windows are tumbling, overlapping, and with gaps. */
  @ParameterizedTest
  @CsvSource({"16, 10s, 10s", "17, 30s, 10s", "18, 5s, 20s"})
  void afterRandomChangesEveryFinishedWindowEqualsTheQuery(int test, String length, String step)
      throws Exception {
    String from =
        " FROM root.r"
            + test
            + ".* GROUP BY (%s"
            + length
            + ", "
            + step
            + ") HAVING count(v) > 1 ALIGN BY DEVICE";
    Summaries.Query query =
        db.create(
            "RESAMPLE EVERY 5s",
            "SELECT sum(v) INTO root.s" + test + ".${2}(v)" + from.formatted(""));
    var random = new Random(test);
    long now = 0;
    for (int round = 0; round < 150; round++) {
      String device = "root.r" + test + ".d" + random.nextInt(3);
      long second = random.nextInt(4) == 0 ? random.nextInt(2_000) : now - 20 + random.nextInt(40);
      switch (random.nextInt(12)) {
        case 0 ->
            db.run(
                "DELETE FROM %s.v WHERE time >= @%d AND time < @%d"
                    .formatted(device, second, second + 1 + random.nextInt(60)));
        case 1 -> db.run("FLUSH");
        case 2, 3, 4 -> {
          now += random.nextInt(60);
          query.runAt(now);
        }
        default ->
            db.run(
                "INSERT INTO %s(time, v) VALUES (@%d, %d), (@%d, 1)"
                    .formatted(device, second, round, second + 1 + random.nextInt(9)));
      }
    }
    query.runAt(3_000);

    List<String> expected = db.rows("SELECT sum(v)" + from.formatted("[@-100, @2900), "));
    assertThat(db.rows("SELECT v FROM root.s" + test + ".* ALIGN BY DEVICE"))
        .isEqualTo(expected.stream().map(row -> row.replace("root.r", "root.s")).toList())
        .hasSizeGreaterThan(5);
  }
}
