package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.continuous.QueryDialect;
import io.sluice.common.continuous.QueryReview;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.statement.Select;
import java.time.ZoneOffset;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The continuous queries that 0.6.0 has stored, or must be able to run. */
class FormerQueriesTest {
  private static final String MEANS =
      "CREATE CQ q BEGIN SELECT avg(v) INTO root.c.a(v) FROM root.p.a %sGROUP BY (%s) END";

  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  private String stored() {
    return cluster.configNode.continuousQueries.get("q").getStatement();
  }

  private Select running() throws StatusException {
    return QueryDefinitions.parse(stored(), "Z", TimePrecision.MILLISECOND, 0).query().query();
  }

  private String shown() throws StatusException {
    try (var blocks = ((StatementResult.Rows) execute("SHOW CQS")).blocks()) {
      return blocks.next().getColumn(1).getObject(0).toString();
    }
  }

  @Test
  void theShownStatementCreatesTheSameQuery() throws StatusException {
    cluster.configNode.continuousQueries.put(
        "q",
        new ContinuousQueryInfo(
            "q", MEANS.formatted("", "6M"), "Z", "root", 360_000, 360_000, 0, false));
    Select former = running();
    String shown = shown();
    assertThat(former.hold()).isNull();
    assertThat(shown).isEqualTo(MEANS.formatted("RAW ", "6m"));

    execute("DROP CQ q");
    execute(shown);
    assertThat(running()).isEqualTo(former);
  }

  @Test
  void aNewQueryWithoutAClauseFollowsTheSampling() throws StatusException {
    execute(MEANS.formatted("", "1h"));
    assertThat(running().isAutomatic()).isTrue();
    assertThat(shown()).isEqualTo(MEANS.formatted("", "1h"));
  }

  @Test
  void duringAnUpgradeAQueryMustMeanTheSameInBothVersions() throws StatusException {
    cluster.features = new ClusterFeatures(6, List.of());
    assertThatThrownBy(() -> execute(MEANS.formatted("", "1h")))
        .hasMessageContainingAll("without HOLD or RAW", "0.7.0");

    execute(MEANS.formatted("RAW ", "1h"));
    assertThat(stored()).isEqualTo(MEANS.formatted("", "1h"));
    execute("DROP CQ q");
    execute(MEANS.formatted("HOLD ", "1h"));
    assertThat(stored()).isEqualTo(MEANS.formatted("HOLD ", "1h"));
    assertThat(QueryDialect.isMarked(stored())).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          max_value(**)       | root.p.* GROUP BY (1h)                           |
          avg(a * b)          | root.p.* HOLD WHERE c GROUP BY (1h)              |
          v                   | root.p.* WHERE v > 1 ALIGN BY DEVICE             |
          AVG(v)              | root.p.a GROUP BY (1h)                           | with the clause RAW
          max_value(a * b)    | root.p.a GROUP BY (1h)                           | with the clause RAW
          v                   | root.p.* WHERE v > 1                             | can match several
          a * b               | root.p.a, root.p.b                               | RAW;of every device
          v                   | root.p.a ORDER BY 1                              | constant in its ORDER BY
          diff(v)             | root.p.a ORDER BY TIME DESC                      | descending
          v                   | root.p.a FILL(PREVIOUS) ORDER BY TIME DESC       | descending
          counter_increase(v) | root.p.a HOLD GROUP BY (1h)                      | RECOMPUTE
          v                   | root.p.pump*                                     | wildcard pump*
          count(v)            | root.p.a GROUP BY (6M)                           | 6mo for months
          count(v)            | root.p.a GROUP BY SESSION(1m)                    | It keeps running
          """)
  void theUpgradeCheckGivesEachReason(String column, String rest, String reasons) {
    String script =
        "-- it's a list\nCREATE CQ q RESAMPLE EVERY 1h BEGIN SELECT %s INTO root.c.::(::) FROM %s END;"
            .formatted(column, rest);
    List<String> expected = reasons == null ? List.of() : List.of(reasons.split(";"));
    assertThat(
            ServiceLoader.load(QueryReview.class)
                .findFirst()
                .orElseThrow()
                .of(script, TimePrecision.MILLISECOND))
        .zipSatisfy(
            expected,
            (finding, reason) -> {
              assertThat(finding.query()).isEqualTo("q");
              assertThat(finding.text()).contains(reason);
            });
  }
}
