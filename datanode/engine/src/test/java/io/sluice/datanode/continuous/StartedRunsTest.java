package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StartedRunsTest {
  private static final String HOURLY =
      "create cq sums resample range 4ms begin"
          + " select sum(n) into root.c.a(n) from root.p.a group by (2ms) end";

  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();
  private final StartedRuns runs =
      cluster.engine().continuousRuns(cluster.queryMemory, MonotonicClock.SYSTEM);

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneId.of("Z")));
  }

  private String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:00(\\.00([0-9]))?Z", "$2")
        .strip()
        .replace("\n", ";");
  }

  private static ContinuousQueryRun run(String sql, String user, long fromMs, long toMs) {
    return new ContinuousQueryRun("sums", 1, sql, "Z", user, fromMs, toMs);
  }

  @BeforeEach
  void points() throws StatusException {
    execute("insert into root.p.a(time, n) values (1, 1), (2, 2), (3, 4), (4, 8), (5, 16)");
  }

  @AfterEach
  void everyScanIsClosed() {
    runs.close();
    assertThat(cluster.openScans()).isZero();
  }

  /**
   * Fails with this bug: the end of the time range is inclusive, so that 16 gets a separate window.
   */
  @Test
  void aRunCopiesItsTimesAndMayBeRepeated() throws StatusException {
    for (int i = 0; i < 2; i++) {
      runs.run(run(HOURLY, "root", 1, 5));
      assertThat(ask("select n from root.c.a")).isEqualTo("|Time|root.c.a.n|;|1|3.0|;|3|12.0|");
    }
    String rows = "create cq sums resample every 1s begin select n into root.c.b(n) from root.p.a";
    runs.run(run(rows + " where n > 2 end", "root", 2, 5));
    assertThat(ask("select n from root.c.b")).isEqualTo("|Time|root.c.b.n|;|3|4.0|;|4|8.0|");
  }

  @Test
  void aRunHasThePrivilegesThatItsUserHasNow() throws StatusException {
    cluster.grant("ann", "root.p.**", Privilege.READ_TIMESERIES);
    assertThatThrownBy(() -> runs.run(run(HOURLY, "ann", 1, 5)))
        .hasMessageContaining("INSERT_TIMESERIES on root.c.a.n");
    cluster.grant("ann", "root.c.**", Privilege.INSERT_TIMESERIES, Privilege.CREATE_TIMESERIES);
    runs.run(run(HOURLY, "ann", 1, 5));
    assertThat(ask("select count(n) from root.c.a")).isEqualTo("|count(root.c.a.n)|;|2|");
    assertThatThrownBy(() -> runs.run(run(HOURLY, "dropped", 1, 5)))
        .hasMessageContaining("READ_TIMESERIES");
  }

  @Test
  void statementsKeepWhatTheyAreGiven() throws StatusException {
    execute(
        "create cq hourly begin select sum(n) into root.c.a(n) from root.p.a group by (1h) end;");
    assertThat(cluster.configNode.continuousQueries.values())
        .containsExactly(
            new ContinuousQueryInfo(
                "hourly",
                "/* 0.7.0 */\ncreate cq hourly begin select sum(n) into root.c.a(n) from root.p.a"
                    + " group by (1h) end",
                "Z",
                "root",
                3_600_000,
                3_600_000,
                0,
                false));
    assertThat(ask("show cqs"))
        .startsWith(
            "|CQId|Query|State|LastError|ComputedUntil|Skipped|Excluded|Recomputing|;|hourly|createcqhourly");
    assertThat(ask("show cqs")).endsWith("|ACTIVE|null|null|null|null|null|");
    cluster.configNode.continuousQueries.get("hourly").setUser("");
    assertThat(ask("show cqs")).endsWith("|INACTIVE|null|null|null|null|null|");
    execute("drop cq hourly");
    assertThat(ask("show continuous queries"))
        .isEqualTo("|CQId|Query|State|LastError|ComputedUntil|Skipped|Excluded|Recomputing|");
  }

  @Test
  void whatCanNeverRunIsRefusedAtOnce() {
    assertThatThrownBy(() -> execute(HOURLY))
        .hasMessage(
            "CQ: Every interval [2] should not be lower than the"
                + " `continuous_query_minimum_every_interval` [1000] configured.");
    assertThatThrownBy(
            () ->
                execute(
                    "create cq q begin select n into root.c.a(n) from root.p.a group by (1h) end"))
        .hasMessageContaining("GROUP BY needs an aggregate");
    assertThat(cluster.configNode.continuousQueries).isEmpty();
  }

  @Test
  void aRunKeepsTheNewerTypes() throws StatusException {
    execute("create aligned timeseries root.p.t(b BLOB, d DATE, t TIMESTAMP, s STRING)");
    execute("insert into root.p.t(time, b, d, t, s) values (1, X'FF', '2024-02-29', 7, 'x')");
    runs.run(
        run(
            "create cq sums begin select last_value(b) as b, max_value(d) as d, max_value(t) as t, max_value(s) as s into root.c.t(::) from root.p.t group by (2ms) end",
            "root",
            1,
            3));
    assertThat(ask("select last * from root.c.t"))
        .contains("|0xff|BLOB|", "|2024-02-29|DATE|", "|7|TIMESTAMP|", "|x|STRING|");
  }
}
