package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Columns referred to by their aliases in SELECT, and unknown names. */
class AliasesTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.p.a.i INT32");
    cluster.execute("create timeseries root.p.a.s TEXT");
    cluster.execute("create timeseries root.p.b.i INT32");
    cluster.execute(
        "insert into root.p.a(time,i,s) values(1,1,'x'),(3,3,null),(4,4,null),(5,5,'y')");
    cluster.execute("insert into root.p.b(time,i) values(2,7)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      quoteCharacter = '^',
      value = {
        "sum(i) as x from root.p.a group by ([1, 8), 2ms) having x > 2 : |Time|x|;|3|7.0|;|5|5.0|",
        "sum(i) as `a b` from root.p.a group by ([1, 8), 2ms) having `a b` + 1 > 7 and count(s) = 0"
            + " : |Time|ab|;|3|7.0|",
        "sum(i) as i from root.p.a group by ([1, 8), 2ms) having max_value(i) = 5 and i = 5"
            + " : |Time|i|;|5|5.0|",
        "count(i) as n, sum(i) from root.p.* having n = 1 align by device"
            + " : |Device|n|sum(i)|;|root.p.b|1|7.0|",
        "sum(i) as x from root.p.* group by level = 1 having x = 20 : |x|;|20.0|",
        "i as x from root.p.* order by x desc limit 2 align by device"
            + " : |Time|Device|x|;|2|root.p.b|7|;|5|root.p.a|5|",
        "i as x, i as x from root.p.b : |Time|x|x|;|2|7|7|",
      })
  void anAliasStandsForItsColumn(String query, String table) throws Exception {
    String answer = PrintedTable.of((StatementResult.Rows) cluster.execute("select " + query));
    assertThat(
            answer
                .replace(" ", "")
                .replaceAll("1970-01-01T00:00:00\\.00([0-9])Z", "$1")
                .strip()
                .replace("\n", ";"))
        .isEqualTo(table);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      quoteCharacter = '^',
      value = {
        "count(i) from root.p.a having i > 2 : HAVING clause must to be an Aggregation:"
            + " i is neither",
        "count(i) as n from root.p.a having none > 2 : none is neither an aggregate nor"
            + " the alias of one",
        "count(i) from root.p.a having none > 2 align by device : none is neither an"
            + " aggregate",
        "count(i) from root.p.a having count(i) + i > 1 : Raw data and aggregation result hybrid"
            + " calculation is not supported",
        "i as x, s as x from root.p.a : duplicate alias in select clause",
        "i as x, s as x from root.p.a align by device : duplicate alias in select clause",
        "sum(i) as x, count(i) as x from root.p.a group by tags(t) : duplicate alias",
        "i as s, s from root.p.a align by device : duplicate alias",
        "i as `Time` from root.p.a : duplicate alias",
        "i as Device from root.p.a align by device : duplicate alias",
      })
  void aNameThatMeansNothingOrTwoThingsIsRefused(String query, String text) {
    assertThatThrownBy(() -> cluster.execute("select " + query))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }
}
