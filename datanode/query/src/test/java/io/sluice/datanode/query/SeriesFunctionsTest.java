package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Functions that make points of whole series: which points, at which times, beside what. */
class SeriesFunctionsTest {
  private static final Pattern TIME = Pattern.compile("1970-[^|]+Z");

  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  /** The rows, each in parentheses, with times in milliseconds. */
  private String ask(String sql) throws StatusException {
    String table = PrintedTable.of((StatementResult.Rows) cluster.execute("select " + sql));
    return TIME.matcher(table.replace(" ", ""))
        .replaceAll(time -> "" + Instant.parse(time.group()).toEpochMilli())
        .lines()
        .skip(1)
        .map(line -> "(" + line.substring(1, line.length() - 1).replace('|', ' ') + ")")
        .collect(Collectors.joining(" "));
  }

  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.a.x DOUBLE");
    cluster.execute("create timeseries root.p.a.t TEXT");
    cluster.execute("create timeseries root.p.a.ok BOOLEAN");
    cluster.execute("create timeseries root.p.a.empty DOUBLE");
    cluster.execute("create timeseries root.p.c.n INT64");
    cluster.execute("insert into root.p.a(time,n,t,ok) values(1,5,'b',true),(2,0,'a',false)");
    cluster.execute("insert into root.p.a(time,n,t,ok) values(4,0,'d',false),(7,9,'c',true)");
    cluster.execute("insert into root.p.a(time,n) values(8,-1),(9,9)");
    cluster.execute("insert into root.p.a(time,x) values(3,1.5),(8,2.5)");
    String hundred =
        IntStream.range(0, 100)
            .mapToObj(i -> "(%d,%d)".formatted(i, i))
            .collect(Collectors.joining(","));
    cluster.execute("insert into root.p.c(time,n) values" + hundred);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "top_k(n, 'k'='2') > (7 9) (9 9)",
        "top_k(n, 'k'='1') > (7 9)",
        "bottom_k(n, 'k'='2'), TOP_K(t, 'k'='1') > (2 0 null) (4 null d) (8 -1 null)",
        "x, top_k(n, 'k'='1') > (3 1.5 null) (7 null 9) (8 2.5 null)",
        "top_k(top_k(n + 1, 'k'='3'), 'k'='1') * 2 as two > (7 20.0)",
        "top_k(empty, 'k'='3'), top_k(x, 'k'='1') - x > (8 null 0.0)",
        "ok is null, top_k(x + 1, 'k'='1') > (1 false null) (2 false null) (3 true null) (4 false"
            + " null) (7 false null) (8 true 3.5)",
        "zero_count(n), non_zero_count(n), zero_duration(ok) >"
            + " (1 null 1 null) (2 2 null 2) (7 null 3 null)",
        "non_zero_duration(n, 'min'='1'), zero_count(n, 'max'='1') > (7 2 null)",
        "change_points(n), change_points(ok) >"
            + " (1 5 true) (2 0 false) (7 9 true) (8 -1 null) (9 9 null)",
        "const(x, 'value'='7', 'type'='INT32'), pi(x, n) >"
            + " (1 null 3.141592653589793) (2 null 3.141592653589793) (3 7 3.141592653589793)"
            + " (4 null 3.141592653589793) (7 null 3.141592653589793) (8 7 3.141592653589793)"
            + " (9 null 3.141592653589793)",
        "m4(n, 'windowSize'='4') > (1 5) (2 0) (7 9) (8 -1) (9 9)",
        "m4(n, 'timeInterval'='5', 'displayWindowBegin'='0') > (1 5) (4 0) (7 9) (8 -1) (9 9)",
        "m4(n, 'timeInterval'='3', 'displayWindowBegin'='2', 'displayWindowEnd'='9') >"
            + " (2 0) (4 0) (7 9) (8 -1)",
      })
  void pointsOfASeries(String columns, String rows) throws Exception {
    assertThat(ask(columns + " from root.p.a")).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "equal_size_bucket_agg_sample(n, 'proportion'='0.02') > (0 24.5) (50 74.5)",
        "equal_size_bucket_agg_sample(n, 'proportion'='0.02', 'type'='max'),"
            + " equal_size_bucket_agg_sample(n, 'proportion'='0.02', 'type'='sum') >"
            + " (0 49 1225) (50 99 3725)",
        "equal_size_bucket_agg_sample(n, 'type'='variance') where time < 10 > (0 8.25)",
        "equal_size_bucket_m4_sample(n) where time < 42 > (0 0) (1 1) (38 38) (39 39) (40 40) (41"
            + " 41)",
        "equal_size_bucket_outlier_sample(n, 'proportion'='0.01', 'number'='1') > (0 0)",
        "equal_size_bucket_outlier_sample(n, 'type'='cos', 'number'='2') where time < 3 >"
            + " (0 0) (1 1)",
        "m4(n, 'windowSize'='50', 'slidingStep'='25') where time < 60 >"
            + " (0 0) (25 25) (49 49) (50 50) (59 59)",
      })
  void samplesOfAHundredPoints(String query, String rows) throws Exception {
    String where = query.contains(" where") ? query.substring(query.indexOf(" where")) : "";
    assertThat(ask(query.replace(where, "") + " from root.p.c" + where)).isEqualTo(rows);
  }

  @Test
  void nanIsKeptWhenThereAreNoOtherValues() throws Exception {
    cluster.execute("insert into root.p.n(time,x) values(1,0.5),(2,NaN),(3,3.5)");
    assertThat(ask("top_k(x, 'k'='1'), bottom_k(x, 'k'='2') from root.p.n"))
        .isEqualTo("(1 null 0.5) (3 3.5 3.5)");
    assertThat(ask("bottom_k(x, 'k'='3') from root.p.n")).isEqualTo("(1 0.5) (2 NaN) (3 3.5)");
  }

  @Test
  void outliersAreFoundByEachMeasure() throws Exception {
    cluster.execute("insert into root.p.c(time,n) values(5,105),(25,125)");
    for (String type : new String[] {"avg", "stendis", "cos", "prenextdis"}) {
      assertThat(
              ask(
                  "equal_size_bucket_outlier_sample(n, 'proportion'='0.05', 'number'='1', 'type'='%s')"
                          .formatted(type)
                      + " from root.p.c where time < 40"))
          .as(type)
          .isEqualTo("(5 105) (25 125)");
    }
  }

  @Test
  void aRandomPointOfEachBucket() throws Exception {
    String[] rows = ask("equal_size_bucket_random_sample(n) from root.p.c").split("\\) \\(");
    assertThat(rows).hasSize(10);
    for (int i = 0; i < rows.length; i++) {
      String[] point = rows[i].replaceAll("[()]", "").split(" ");
      assertThat(Integer.parseInt(point[0])).isBetween(10 * i, 10 * i + 9);
      assertThat(point[1]).isEqualTo(point[0]);
    }
  }

  @Test
  void inOtherOrdersByDeviceAndWithConditions() throws Exception {
    assertThat(ask("top_k(n, 'k'='2') from root.p.a order by time desc")).isEqualTo("(9 9) (7 9)");
    assertThat(ask("top_k(n, 'k'='2'), n from root.p.a where n < 9"))
        .isEqualTo("(1 5 5) (2 0 0) (4 null 0) (8 null -1)");
    assertThat(ask("t from root.p.a order by top_k(n, 'k'='1') desc limit 1")).isEqualTo("(7 c)");
    cluster.execute("create timeseries root.p.b.n INT32");
    cluster.execute("insert into root.p.b(time,n) values(3,3),(5,4)");
    assertThat(ask("top_k(n, 'k'='1') from root.p.a, root.p.b align by device"))
        .isEqualTo("(7 root.p.a 9) (5 root.p.b 4)");
    assertThat(
            ask(
                "zero_count(n), n from root.p.a, root.p.b where time > 3"
                    + " order by device desc, time desc align by device"))
        .isEqualTo(
            "(5 root.p.b null 4) (9 root.p.a null 9) (8 root.p.a null -1) (7 root.p.a null 9)"
                + " (4 root.p.a 1 0)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "top_k(n) > attribute \"k\" is required but was not provided",
        "top_k(n, 'k'='0') > k has to be greater than 0 and less than or equal to 1000.",
        "top_k(ok, 'k'='1') > top_k takes numbers, texts, DATE and TIMESTAMP, not BOOLEAN",
        "top_k(n, x, 'k'='1') > takes 1 argument, not 2",
        "zero_count(n, 'min'='0') > min can not be smaller than 1.",
        "zero_count(n, 'min'='3', 'max'='2') > max can not be smaller than min.",
        "equal_size_bucket_random_sample(n, 'proportion'='2') > Illegal sample proportion",
        "equal_size_bucket_random_sample(t) > takes numbers, not TEXT",
        "equal_size_bucket_outlier_sample(n, 'type'='best') > Illegal outlier method",
        "m4(n) > takes either attribute \"windowSize\" or \"timeInterval\"",
        "m4(n, 'timeInterval'='1000000', 'slidingStep'='1') > overlapping windows",
        "const(x, 'value'='1') > attribute \"type\" is required but was not provided",
        "const(x, 'value'='1', 'type'='long') > the given value type is not supported",
        "const(x, 'value'='1e', 'type'='INT64') > java.lang.NumberFormatException",
        "in_range(n, 'upper'='1', 'lower'='2') > Upper can not be smaller than lower.",
        "top_k(count(n), 'k'='1') > processes a whole series",
        "jexl(n, 'expr'='2 * x') > Function jexl is not supported",
      })
  void whatAFunctionDoesNotTakeIsRefused(String columns, String text) {
    assertThatThrownBy(() -> cluster.execute("select " + columns + " from root.p.a"))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }
}
