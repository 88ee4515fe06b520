package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Codes and words that clients of IoTDB look for when a query is refused, before its first row. */
class QueryRefusalsTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.a.x FLOAT");
    cluster.execute("create timeseries root.p.a.t TEXT");
    cluster.execute("create timeseries root.p.a.ok BOOLEAN");
    cluster.execute("insert into root.p.a(time,n,x,t,ok) values(1,1,1.5,'one',true)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "n where x > 701: The output type of the expression in WHERE clause should be BOOLEAN,"
            + " actual data type: FLOAT.",
        "n where x align by device > 701: The output type of the expression in WHERE clause should",
        "count(n) where n > 701: The output type of the expression in WHERE clause should be",
        "count(n) group by ([0,9),1ms) having count(n) + 1 > 701: The output type of the"
            + " expression in HAVING clause should be BOOLEAN, actual data type: DOUBLE.",
        "n where ok and x > 701: Invalid input expression data type. expression: root.p.a.x, actual"
            + " data type: FLOAT, expected data type(s): [BOOLEAN].",
        "n + ok > 701: Invalid input expression data type. expression: root.p.a.ok, actual data"
            + " type: BOOLEAN, expected data type(s): [INT32, INT64, FLOAT, DOUBLE].",
        "-t > 701: Invalid input expression data type. expression: root.p.a.t",
        "n like 'a' > 701: Invalid input expression data type. expression: root.p.a.n",
        "round(ok) > 701: Input series of Scalar function [ROUND] only supports numeric data types"
            + " [INT32, INT64, FLOAT, DOUBLE]",
        "avg(t) > 701: Aggregate functions [AVG, SUM, EXTREME, MIN_VALUE, MAX_VALUE] only support"
            + " numeric data types [INT32, INT64, FLOAT, DOUBLE]",
        "n group by level = 1 > 701: Common queries and aggregated queries are not allowed to"
            + " appear at the same time",
        "none group by ([0, 9), 1ms) align by device > 701: Common queries and aggregated queries",
        "n having count(n) = 1 > 701: HAVING needs an aggregate in SELECT",
        "avg(n) group by variation(*) > 701: Expression in group by should indicate one value",
        "avg(n) group by variation(avg(n)) > 701: Aggregation expression shouldn't exist in group"
            + " by clause",
        "avg(n) group by level = 1 align by device > 701: GROUP BY LEVEL does not support align by",
        "n order by * > 701: * in order by clause shouldn't refer to more than one timeseries.",
        "n order by none > 701: none in order by clause doesn't exist.",
        "n where n in (1, 'test') > 301: \"test\" cannot be cast to [INT32]",
        "n where ok in ('yes') > 301: \"yes\" cannot be cast to [BOOLEAN]",
        "last n slimit 1 > 701: SELECT LAST can be combined only with WHERE, ORDER BY,"
            + " LIMIT and OFFSET",
        "last n soffset 1 > 701: SELECT LAST can be combined only with WHERE, ORDER BY,"
            + " LIMIT and OFFSET",
      })
  void clientsFindTheWordsTheyKnow(String query, String refusal) {
    String[] parts = query.split("(?= (where|group|having|order|align|slimit|soffset) )", 2);
    String sql = "select " + parts[0] + " from root.p.a" + (parts.length == 1 ? "" : parts[1]);
    assertThatThrownBy(() -> cluster.execute(sql))
        .as(sql)
        .isInstanceOfSatisfying(
            StatusException.class,
            e -> assertThat(e.code() + ": " + e.getMessage()).startsWith(refusal));
  }
}
