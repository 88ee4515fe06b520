package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.profile.Analysis;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.FakeDatabases;
import io.sluice.storage.read.RowBlocks;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** EXPLAIN ANALYZE lists the operators that ran, with the rows that each returned. */
class ExplainAnalyzeTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void write() throws StatusException {
    cluster.execute("insert into root.p.a(time, n) values (1, 1), (2, 2), (3, 3), (4, 4)");
    cluster.execute("insert into root.p.b(time, n) values (1, 5)");
  }

  private String analyze(String query) {
    return cluster
        .values("explain analyze " + query)
        .replaceAll(" (time|self)=\\d+\\.\\d{3}ms", "")
        .replaceAll(" */ ", "\n")
        .strip();
  }

  @Test
  void eachOperatorHasItsOwnRows() {
    assertThat(analyze("select n from root.p.a where n > 1 order by n desc limit 2"))
        .isEqualTo(
            """
            Limit: rows=2
              Sort: rows=3
                Project: rows=3
                  Filter (WHERE): rows=3
                    Scan points: rows=4
            Planning:
            Execution: rows=2\
            """);
  }

  @Test
  void theReportShowsWhetherStatisticsOrPointsWereRead() {
    assertThat(analyze("select count(n) from root.p.a"))
        .contains("Scan statistics: rows=1")
        .doesNotContain("Scan points");
    assertThat(analyze("select mode(n) from root.p.a"))
        .contains("Scan points: rows=4")
        .doesNotContain("Scan statistics");
  }

  @Test
  void devicesThatWereNotReadAreNotCounted() {
    assertThat(analyze("select n from root.p.* align by device"))
        .contains("Scan points: rows=5 runs=2");
    assertThat(analyze("select n from root.p.* limit 1 align by device"))
        .contains("Scan points: rows=4\n");
  }

  @Test
  void verboseAddsBlocksAndDatabases() {
    assertThat(analyze("verbose select top_k(n, 'k'='1') from root.p.a"))
        .contains(
            "Function top_k: rows=1 blocks=1",
            "Database root.p: regions=2 requests=2 scans=1 rows=4");
    assertThat(analyze("verbose select last n from root.p.*")).startsWith("Last points: rows=2");
  }

  @Test
  void timesAreThoseOfTheClock() throws StatusException {
    AtomicLong nowNs = new AtomicLong();
    RowBlocks slow =
        new RowBlocks() {
          @Override
          public TsBlock next() {
            nowNs.addAndGet(2_500_000);
            return null;
          }

          @Override
          public void close() {}
        };
    Analysis.Planner planner =
        (regions, profile) -> {
          nowNs.addAndGet(1_000);
          return profile.measure("Outer", profile.measure("Inner", slow));
        };
    assertThat(PrintedTable.of(Analysis.of(planner, new FakeDatabases(), true, nowNs::get)))
        .contains(
            "Outer: rows=0 time=2.500ms self=0.000ms",
            "  Inner: rows=0 time=2.500ms self=2.500ms",
            "Planning: time=0.001ms",
            "Execution: rows=0 time=2.500ms");
  }

  @Test
  void failuresAreThoseOfTheQuery() throws StatusException {
    cluster.check(
        "explain analyze select cast(n as date) from root.p.a", "301: 1.0 is not a valid DATE");
    cluster.check(
        "explain analyze select n into root.q.a(n) from root.p.a",
        "701: EXPLAIN ANALYZE does not write data");
    ((StatementResult.Rows) cluster.execute("explain analyze select n from root.p.a"))
        .blocks()
        .close();
  }
}
