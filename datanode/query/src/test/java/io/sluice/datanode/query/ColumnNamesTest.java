package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of result columns, which clients use to find values. */
class ColumnNamesTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void series() throws Exception {
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.a.t TEXT");
    cluster.execute("create timeseries root.p.b.n INT32");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "COUNT(n), cOuNt(n) from root.p.a > COUNT(root.p.a.n); cOuNt(root.p.a.n)",
        "MAX_value(n) + 1, SiN(avg(n)) from root.p.a > MAX_value(root.p.a.n) + 1;"
            + " SiN(avg(root.p.a.n))",
        "Sum(n) from root.p.* group by level = 1 > Sum(root.p.*.n)",
        "SUM(n) from root.p.* group by tags(x) > x; sum(n)",
        "cast(n as INT32) from root.p.a > CAST(root.p.a.n AS INT32)",
        "n as 'the n', n as `o'n` from root.p.a > the n; o'n",
        "-(-n), -(-1) + n, - -n * 2 from root.p.a > -(-root.p.a.n); -(-1) + root.p.a.n;"
            + " -(-root.p.a.n) * 2",
        "case t when 'a' then \"b\" end from root.p.a > CASE WHEN root.p.a.t = \"a\" THEN \"b\""
            + " END",
        "n, n, * from root.p.a align by device > Device; n; n; t; n",
        "n, n from root.p.a, root.p.b align by device > Device; n; n",
      })
  void columnsAreNamedAsInIotdb(String query, String names) throws Exception {
    StatementResult.Rows rows = (StatementResult.Rows) cluster.execute("select " + query);
    rows.blocks().close();
    assertThat(rows.columns().stream().map(ResultColumn::name).collect(Collectors.joining("; ")))
        .isEqualTo(names);
  }
}
