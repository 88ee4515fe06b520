package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExplanationTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  private String explain(String query) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) cluster.execute("explain select " + query))
        .replaceAll("(?m)^\\| *| *\\|$", "")
        .strip();
  }

  @BeforeEach
  void series() throws Exception {
    cluster.execute("create timeseries root.a.d.i INT32");
    cluster.execute("create timeseries root.a.d.x DOUBLE");
    cluster.execute("create timeseries root.b.d.i INT32");
  }

  @Test
  void whatIsReadAndWhatIsDoneWithIt() throws Exception {
    assertThat(
            explain(
                "sum(i) + 1, count(x) from root.** where time >= 5 and root.b.d.i > 3"
                    + " group by ([0, 10), 2ms), level = 1 having sum(i) > 1 fill(previous)"
                    + " order by time desc limit 3 offset 1"))
        .isEqualTo(
            """
            distribution plan
            Scan root.a: 2 series in 1 region(s), from 5
            Scan root.b: 1 series in 1 region(s), from 5
            Filter rows: root.b.d.i > 3
            Aggregate by time and level [1]
            Filter groups: sum(i) > 1
            Answer 3 column(s)
            Fill: previous
            Order by Time descending
            Limit 3, offset 1\
            """);
    assertThat(explain("last i from root.b.d where time < 9"))
        .isEqualTo(
            """
            distribution plan
            Scan root.b: 1 series in 1 region(s), to 8
            Take the last point of each series
            Answer 3 column(s)\
            """);
    assertThat(explain("count(i) from root.a.d group by count(x, 2) align by device"))
        .contains("Aggregate by count of x\nAnswer 2 column(s) by device");
  }

  @Test
  void whatTheQueryWouldRefuse() {
    assertThatThrownBy(() -> explain("count(i), x from root.a.d"))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("hybrid query");
  }
}
