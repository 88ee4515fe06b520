package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every function and clause with the types BLOB, DATE, TIMESTAMP and STRING. */
class NewerTypesTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void write() throws StatusException {
    cluster.execute("create timeseries root.p.d.b BLOB tags(k=v)");
    cluster.execute("create timeseries root.p.d.d DATE tags(k=v)");
    cluster.execute("create timeseries root.p.d.t TIMESTAMP tags(k=v)");
    cluster.execute("create timeseries root.p.d.s STRING tags(k=v)");
    cluster.execute("create timeseries root.p.d.n INT32");
    cluster.execute("create timeseries root.p.e.n INT32");
    cluster.execute(
        "insert into root.p.d(time, b, d, t, s, n) values (1, X'FF01', '2024-02-28', 1000, 'pear', 1), (2, null, null, null, null, 2), (3, X'00', '2024-03-01', 3000, 'fig', 3), (4, X'00', '2024-03-01', 3000, 'fig', 4)");
    cluster.execute("insert into root.p.e(time, n) values (1, 9)");
  }

  private static final String EARLY = "0xff01,2024-02-28,@1000,pear";
  private static final String LATE = "0x00,2024-03-01,@3000,fig";

  /** Repeats a template for the four series, and names the two distinct rows. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          first_value(?) => => EARLY
          last_value(?) => => LATE
          last_value(?) => where n < 3 => EARLY
          mode(?) => => LATE
          min_by(?, n) => => EARLY
          max_by(?, n) => => LATE
          count(?) => => 3,3,3,3
          max_time(?) => => 4,4,4,4
          min_time(?) => => 1,1,1,1
          time_duration(?) => => 3,3,3,3
          first_value(?) => group by ([1, 5), 3ms, 2ms) => EARLY / LATE
          first_value(?) => group by session(1s) => EARLY
          first_value(?) => group by count(b, 2) => EARLY
          first_value(?) => group by condition(d > '2024-02-29', keep >= 2) => LATE
          first_value(?) => group by variation(b) => EARLY / LATE
          first_value(?) => group by variation(d) => EARLY / LATE
          first_value(?) => group by variation(s) => EARLY / LATE
          first_value(?) => group by variation(t, 1999) => EARLY / LATE
          first_value(?) => group by level = 1 => EARLY
          first_value(?) => group by tags(k) => v,EARLY
          first_value(?) => group by ([1, 5), 2ms) having first_value(b) = X'00' => LATE
          first_value(?) => group by ([1, 5), 2ms) having max_value(d) < 2024-03-01 => EARLY
          first_value(?) => group by ([1, 3), 1ms) fill(previous) => EARLY / EARLY
          ? => order by b desc limit 1 => EARLY
          ? => order by d desc limit 1 => LATE
          ? => order by t desc limit 1 => LATE
          ? => order by s limit 1 => LATE
          ? => limit 1 align by device => root.p.d,EARLY
          ? is null => where n = 2 => true,true,true,true
          ? = ? => where n < 3 => true,true,true,true / null,null,null,null
          case when n = 1 then ? end => where n in (1, 3) => EARLY / null,null,null,null
          change_points(?) => => EARLY / LATE
          time_difference(?) => limit 1 => 2,2,2,2
          cast(? as string) => limit 1 => 0xff01,2024-02-28,1000,pear
          cast(? as blob) => limit 1 => 0xff01,0x0134d764,0x00000000000003e8,0x70656172
          """)
  void allFourTypes(String template, String clauses, String expected) {
    String columns =
        Stream.of("b", "d", "t", "s")
            .map(name -> template.replace("?", name))
            .collect(Collectors.joining(", "));
    cluster.check(
        "select " + columns + " from root.p.d " + Objects.requireNonNullElse(clauses, ""),
        expected.replace("EARLY", EARLY).replace("LATE", LATE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          b = X'ff01' => 1
          b > X'7f' => 1
          b in (X'00', X'01') => 3 / 4
          b between X'00' and X'01' => 3 / 4
          b = 'text' => 701: root.p.d.b and "text" are of types that cannot be compared
          b like 'a' => 701: Invalid input expression data type
          d = '2024-02-28' => 1
          d < 2024-02-28 + 1d => 1
          d < now() => 1 / 3 / 4
          d in ('2024-03-01', '2025-01-01') => 3 / 4
          d not between '2024-03-01' and 2024-12-31 => 1
          d = 'soon' => 701: 'soon' is not a valid DATE
          d > 5 => 701: root.p.d.d and 5 are of types that cannot be compared
          t = 1000 => 1
          t > 1970-01-01T00:00:02 => 3 / 4
          t = '1970-01-01T00:00:01' => 1
          t in ('1970-01-01T01:00:03+01:00', 5) => 3 / 4
          t between time and 1000 => 1
          t % 2000 = 1000 and t < 2000.5 => 1
          t = 'soon' => 701: Input time format soon error
          s = 'fig' => 3 / 4
          s in ('pear', 1) => 1
          s between 'a' and 'g' => 3 / 4
          s like 'p%' or s regexp '^x' => 1
          """)
  void conditions(String query, String expected) {
    cluster.check("select n from root.p.d where " + query, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          min_value(d), min_value(t), min_value(s) from root.p.d => 2024-02-28,@1000,fig
          max_value(d), max_value(t), max_value(s) from root.p.d where n > 0 => 2024-03-01,@3000,pear
          max_by(n, d), max_by(n, t), max_by(n, s), min_by(n, s) from root.p.d => 3,3,1,3
          top_k(d, 'k'='1'), top_k(t, 'k'='1'), bottom_k(s, 'k'='1') from root.p.d => 2024-03-01,@3000,fig
          n, b, d, t, s from root.p.d fill(linear) limit 1 offset 1 => 2,null,2024-02-29,@2000,null
          n, b, d, t, s from root.p.d where n = 2 fill(X'AB') => 2,0xab,null,null,null
          n, b, d, t, s from root.p.d where n = 2 fill(7) => 2,null,null,@7,7
          n, b, d, t, s from root.p.d where n = 2 fill('2025-01-02') => 2,null,2025-01-02,null,2025-01-02
          case n when 1 then d else '2000-01-01' end from root.p.d limit 2 => 2024-02-28 / 2000-01-01
          case n when 1 then t else 0 end from root.p.d limit 2 => @1000 / @0
          case n when 1 then s else 'none' end from root.p.d limit 2 => pear / none
          case n when 1 then b else X'EE' end from root.p.d limit 2 => 0xff01 / 0xee
          case n when 1 then d else t end from root.p.d => 701: The results of CASE have the incompatible types
          cast(d as timestamp), cast(t as date), cast(d as int32) from root.p.d limit 1 => @1709078400000,1970-01-01,20240228
          cast(cast(d as text) as date), cast(n as timestamp) from root.p.d limit 1 => 2024-02-28,@1
          cast(n as date) from root.p.d => 301: 1 is not a valid DATE
          cast(s as timestamp) from root.p.d => 301: pear is not a valid TIMESTAMP
          cast(b as int32) from root.p.d => 301: 0xff01 is not a valid INT32
          const(n, 'value'='2025-01-02', 'type'='DATE'), const(n, 'value'='5', 'type'='TIMESTAMP') from root.p.e => 2025-01-02,@5
          upper(s), length(s), substring(s, 2), concat(s, s), replace(s, 'p', 'b') from root.p.d limit 1 => PEAR,4,ear,pearpear,bear
          last b, d, t, s from root.p.d => root.p.d.b,0x00,BLOB / root.p.d.d,2024-03-01,DATE / root.p.d.s,fig,STRING / root.p.d.t,3000,TIMESTAMP
          n, b, d, t, s from root.p.* where n = 9 fill(previous) align by device => root.p.e,9,null,null,null,null
          """)
  void particularTypes(String query, String expected) {
    cluster.check("select " + query, expected);
  }

  /** Each call either gives rows or is rejected as a statement; none fails inside the engine. */
  @Test
  void noFunctionFailsOnAnyOfTheTypes() {
    String attributes =
        "'k'='1', 'target'='p', 's'='p', 'regex'='p', 'threshold'='1', 'lower'='1', 'upper'='2', 'windowSize'='2', 'value'='1', 'type'='TEXT', 'from'='1', 'to'='2'";
    Set<String> functions = new TreeSet<>(ScalarFunctions.all());
    functions.addAll(AggregateFunctions.all());
    for (String function : functions) {
      for (String arguments : List.of("b", "d", "t", "s", "b, b", "d, d", "t, t", "s, s")) {
        String sql =
            "select n, %s(%s, %s) from root.p.* align by device"
                .formatted(function, arguments, attributes);
        if (AggregateFunctions.named(function) != null) {
          sql = sql.replace("select n", "select count(n)");
        }
        assertThat(cluster.values(sql))
            .as(sql)
            .matches("701: .*|root\\.p\\.d,.* / root\\.p\\.e,\\d,null");
      }
    }
  }

  @Test
  void intoCopiesTheValuesAndTheirTypes() {
    cluster.check(
        "select b, d, t, s into root.q.d(::) from root.p.d where n = 1",
        "root.p.d.b,root.q.d.b,1 / root.p.d.d,root.q.d.d,1 / root.p.d.t,root.q.d.t,1 / root.p.d.s,root.q.d.s,1");
    cluster.check("select b, d, t, s from root.q.d", EARLY);
  }

  @Test
  void datesWithoutAnOffsetAreInTheZoneOfTheSession() throws StatusException {
    cluster.zone = ZoneOffset.ofHours(-2);
    cluster.execute("insert into root.p.d(time, t, d) values (9, 7200000, '2024-02-01')");
    cluster.check(
        "select t, d, cast(t - 1 as timestamp), cast(t as date) from root.p.d where t = '1970-01-01'",
        "@7200000,2024-02-01,@7199999,1970-01-01");
    cluster.check("select cast(t as date) from root.p.d limit 1", "1969-12-31");
  }
}
