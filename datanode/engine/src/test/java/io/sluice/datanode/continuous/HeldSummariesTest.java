package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Continuous queries with HOLD, on real regions of two nodes. */
@Tag("queries")
@Execution(ExecutionMode.CONCURRENT)
class HeldSummariesTest {
  private static final String HOURS =
      "SELECT time_integral(running), coverage(running) INTO root.s.d(seconds, known) FROM root.r.plc.p HOLD GROUP BY (10s)";

  private Summaries db;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    db = new Summaries(folder);
  }

  @AfterEach
  void stop() {
    db.close();
  }

  private void insert(String series, String rows) throws StatusException {
    int dot = series.lastIndexOf('.');
    db.run(
        "INSERT INTO root.r.%s(time, %s) VALUES %s"
            .formatted(series.substring(0, dot), series.substring(dot + 1), rows));
  }

  private String results() throws StatusException {
    return String.join(" ", db.rows("SELECT seconds, known FROM root.s.d"));
  }

  @Test
  void lateGapsAndTheirCorrectionsChangeTheWindowsUpToTheNextPoint() throws Exception {
    Summaries.Query query = db.create("", HOURS);
    insert("plc.p.running", "(@0, true), (@35, false)");
    query.runAt(40);
    assertThat(results()).isEqualTo("0=10.0,1.0 10=10.0,1.0 20=10.0,1.0 30=5.0,1.0");

    insert("plc.@online", "(@5, false), (@25, true)");
    query.runAt(50);
    assertThat(results()).isEqualTo("0=5.0,0.5 10=,0.0 20=5.0,0.5 30=5.0,1.0 40=0.0,1.0");

    insert("plc.@online", "(@5, true)");
    insert("plc.p.running@quality", "(@15, 500)");
    query.runAt(60);
    assertThat(results())
        .isEqualTo("0=10.0,1.0 10=5.0,0.5 20=,0.0 30=0.0,0.5 40=0.0,1.0 50=0.0,1.0");
    assertThat(query.skipped()).isEmpty();
  }

  @Test
  void aLateSharedQualityAndItsWithdrawalChangeTheWindowsUpToTheNextPoint() throws Exception {
    Summaries.Query query = db.create("", HOURS);
    insert("plc.p.running", "(@0, true), (@25, true)");
    query.runAt(30);
    insert("plc.@quality", "(@5, 500)");
    query.runAt(40);
    assertThat(results()).isEqualTo("0=5.0,0.5 10=,0.0 20=5.0,0.5 30=10.0,1.0");
    insert("plc.@quality", "(@5, 192)");
    query.runAt(50);
    assertThat(results()).startsWith("0=10.0,1.0 10=10.0,1.0 20=10.0,1.0");
  }

  @Test
  void aLateNanAndItsCorrectionChangeTheWindowsUpToTheNextPoint() throws Exception {
    Summaries.Query query = db.create("", HOURS.replace("running", "kw"));
    insert("plc.p.kw", "(@0, 1.0), (@25, 1.0)");
    query.runAt(30);
    insert("plc.p.kw", "(@5, NaN)");
    query.runAt(40);
    assertThat(results()).isEqualTo("0=5.0,0.5 10=,0.0 20=5.0,0.5 30=10.0,1.0");
    insert("plc.p.kw", "(@5, 1.0)");
    query.runAt(50);
    assertThat(results()).startsWith("0=10.0,1.0 10=10.0,1.0 20=10.0,1.0");
  }

  @Test
  void aCloudThatIsBehindInventsNothingAndCatchesUp() throws Exception {
    Summaries.Query query = db.create("", HOURS);
    insert("plc.p.running", "(@0, true)");
    insert("plc.@sequence", "(" + (Summaries.ms(15) - 1) + ", 1)");
    query.runAt(30);
    assertThat(results()).isEqualTo("0=10.0,1.0 10=5.0,0.5 20=,0.0");

    insert("plc.@sequence", "(@45, 1)");
    query.runAt(40);
    assertThat(results()).isEqualTo("0=10.0,1.0 10=10.0,1.0 20=10.0,1.0 30=10.0,1.0");
  }

  @Test
  void aDeletedGapChangesItsWindows() throws Exception {
    Summaries.Query query = db.create("", HOURS);
    insert("plc.p.running", "(@0, true)");
    insert("plc.p.running@quality", "(@25, 0)");
    insert("plc.@online", "(@5, false), (@15, true)");
    query.runAt(30);
    db.run("DELETE FROM root.r.plc.@online, root.r.plc.p.running@quality WHERE time >= @1");
    query.runAt(40);
    assertThat(results()).isEqualTo("0=10.0,1.0 10=10.0,1.0 20=10.0,1.0 30=10.0,1.0");
  }

  @Test
  void anExpiredPointOfOnlineStopsNoSummary() throws Exception {
    Summaries.Query query = db.create("", HOURS);
    insert("plc.@online", "(@0, true)");
    insert("plc.p.running", "(@0, true), (@20, true)");
    query.runAt(20);
    db.expireBefore("root.r", 5);
    query.runAt(40);

    assertThat(results()).endsWith("20=10.0,1.0 30=10.0,1.0");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void theResultsEqualTheQueryAfterRandomLatePoints(long seed) throws Exception {
    String columns = "avg(v), counter_increase(v), coverage(v)";
    String clauses =
        " FROM root.r.plc.p HOLD "
            + (seed % 4 < 2 ? "" : "FOR 25s ")
            + (seed % 2 == 0 ? "" : "WHERE running ");
    Summaries.Query query =
        db.create("", "SELECT " + columns + " INTO root.s.d(a, b, c)" + clauses + "GROUP BY (10s)");
    insert("plc.p.v", "(@0, 1)");
    insert("plc.p.running", "(@0, true)");
    var random = new Random(seed);
    for (int now = 100; now < 500; now += 10) {
      int second = 1 + random.nextInt(now + 10);
      String row = "(@" + second + ", ";
      switch (random.nextInt(8)) {
        case 0 -> insert("plc.p.running", row + random.nextBoolean() + ")");
        case 1 -> insert("plc.p.v@quality", row + (random.nextBoolean() ? 0 : 192) + ")");
        case 2 -> insert("plc.@online", row + "false), (@" + (second + 25) + ", true)");
        case 3 -> insert("plc.@sequence", "(@" + (now - random.nextInt(50)) + ", 1)");
        case 4 ->
            db.run(
                "DELETE FROM root.r.** WHERE time >= @" + second + " AND time < @" + (second + 20));
        default -> insert("plc.p.v", row + random.nextInt(64) + ")");
      }
      query.runAt(now);
      assertThat(db.rows("SELECT a, b, c FROM root.s.d"))
          .as("at second %d", now)
          .isEqualTo(db.rows("SELECT " + columns + clauses + "GROUP BY ([@0, @" + now + "), 10s)"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "WHERE v > 5 "})
  void withoutHoldEachColumnFollowsTheSamplingOfItsSeries(String where) throws Exception {
    String query =
        "SELECT avg(v), count(v), max_time(v)%s FROM root.r.* " + where + "GROUP BY (%s10s)";
    insert("p.v", "(@0, 10)");
    insert("q.v", "(@0, 10)");
    db.run("ALTER TIMESERIES root.r.p.v SET SAMPLING ON CHANGE");
    Summaries.Query summary =
        db.create("", query.formatted(" INTO root.s.${2}(a, b, c)", "") + " ALIGN BY DEVICE");
    var random = new Random(1);
    for (int now = 50; now < 200; now += 10) {
      String row = "(@" + (1 + random.nextInt(now)) + ", " + random.nextInt(16) + ")";
      insert("p.v", row);
      insert("q.v", row);
      summary.runAt(now);
    }

    String range = "[@0, @190), ";
    assertThat(db.rows("SELECT a FROM root.s.p"))
        .isEqualTo(
            db.rows("SELECT avg(v) FROM root.r.p HOLD " + where + "GROUP BY (" + range + "10s)"));
    assertThat(db.rows("SELECT c FROM root.s.p"))
        .isEqualTo(
            db.rows(
                "SELECT max_time(v) FROM root.r.p RAW " + where + "GROUP BY (" + range + "10s)"));
    assertThat(db.rows("SELECT a FROM root.s.q"))
        .isEqualTo(
            db.rows("SELECT avg(v) FROM root.r.q RAW " + where + "GROUP BY (" + range + "10s)"))
        .isNotEqualTo(db.rows("SELECT a FROM root.s.p"));
  }

  @Test
  void aSeriesThatHeldValuesCannotAnswerIsLeftOut() throws Exception {
    Summaries.Query query =
        db.create("", "SELECT sum(v) INTO root.s.${2}(::) FROM root.r.* GROUP BY (10s)");
    insert("p.v", "(@0, 1)");
    insert("q.v", "(@0, 2)");
    db.run("ALTER TIMESERIES root.r.p.v SET SAMPLING ON CHANGE");
    query.runAt(10);

    assertThat(db.rows("SELECT v FROM root.s.*")).containsExactly("0=2.0");
  }

  @Test
  void aQueryThatWouldCountGapsIsRefusedWithTheStatementToUse() throws Exception {
    insert("plc.@online", "(@0, true)");
    insert("plc.p.kw", "(@0, 1)");
    String create =
        "CREATE CQ q BEGIN SELECT time_integral(kw) INTO root.s.d(h) FROM root.r.plc.p %sGROUP BY (1h) END";

    assertThatThrownBy(() -> db.run(create.formatted("")))
        .hasMessageContaining("recorded gaps")
        .hasMessageEndingWith(" Use: " + create.formatted("HOLD "));
    assertThat(db.note(create.formatted("HOLD "))).isEmpty();
  }

  @Test
  void aWildcardIsRefusedBeforeItMatchesSeveralDevices() {
    String create =
        "CREATE CQ q BEGIN SELECT avg(v) INTO root.s.${2}(::) FROM root.r.* WHERE i > 1 GROUP BY (1h)%s END";

    assertThatThrownBy(() -> db.run(create.formatted("")))
        .hasMessageEndingWith(" Use: " + create.formatted(" ALIGN BY DEVICE"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"v > 2", "NOT v <= 2", "v IN (3, 100)"})
  void aStoredQueryStillRequiresItsConditionForAllMatches(String condition) throws Exception {
    Summaries.Query query =
        db.create(
            "",
            "SELECT sum(a.v) INTO root.s.d(a) FROM root.r RAW WHERE %s GROUP BY (10s)"
                .formatted(condition.replace("v", "*.v")));
    insert("a.v", "(@0, 3), (@1, 3)");
    insert("b.v", "(@0, 100), (@1, 1)");
    query.runAt(10);

    assertThat(db.rows("SELECT a FROM root.s.d")).containsExactly("0=3.0");
  }

  @Test
  void aSuggestedStatementFitsItsTargets() throws Exception {
    for (String series : List.of("a.v", "a.i", "b.v", "b.i")) {
      insert(series, "(@0, 2)");
    }
    String fixed =
        "CREATE CQ q BEGIN SELECT avg(v * i) INTO root.s.g(w, x, y, z) FROM root.r.* GROUP BY (1h) END";
    assertThatThrownBy(() -> db.run(fixed))
        .hasMessageContaining("of every device")
        .hasMessageNotContaining("Use: ");
  }
}
