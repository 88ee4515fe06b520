package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements and the tables they answer. */
class QueryExamplesTest {
  private final QueriedCluster cluster = new QueriedCluster();

  /** As printed, without blanks, the year 1970 and its zeros: lines are easier to compare. */
  private String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) cluster.execute(sql))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:0?0?\\.?0*([0-9]+)Z", "$1")
        .replaceAll("1970-01-01T00:00:0?0?\\.000Z", "0");
  }

  private void refused(String sql, String text) {
    assertThatThrownBy(() -> cluster.execute(sql))
        .as(sql)
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }

  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.a.x DOUBLE");
    cluster.execute("create timeseries root.p.a.t TEXT");
    cluster.execute("create timeseries root.p.b.n INT32");
    cluster.execute("create timeseries root.p.b.ok BOOLEAN");
    cluster.execute("create timeseries root.q.c.n INT32");
    cluster.execute("insert into root.p.a(time,n,x,t) values(1,1,1.5,'one'),(2,2,null,'two')");
    cluster.execute("insert into root.p.a(time,n,x,t) values(3,null,3.5,'three'),(6,6,6.5,'six')");
    cluster.execute("insert into root.p.b(time,n,ok) values(2,20,true),(3,30,false),(9,90,true)");
    cluster.execute("insert into root.q.c(time,n) values(2,200),(4,400)");
  }

  @AfterEach
  void everyScanIsClosed() {
    assertThat(cluster.databases.openScans()).isZero();
  }

  @Test
  void aggregatesOfTextsAndNumbersStandTogether() throws Exception {
    assertThat(ask("select count(t), max_value(x), last_value(t), sum(n) from root.p.a"))
        .isEqualTo(
            """
            |count(root.p.a.t)|max_value(root.p.a.x)|last_value(root.p.a.t)|sum(root.p.a.n)|
            |4|6.5|six|9.0|
            """);
    assertThat(ask("select count(t), max_value(x) from root.p.a group by ([0, 8), 4ms)"))
        .isEqualTo(
            """
            |Time|count(root.p.a.t)|max_value(root.p.a.x)|
            |0|3|3.5|
            |4|1|6.5|
            """);
  }

  @Test
  void aggregatesOfTimesAreThoseOfTheRowsThatAreRead() throws Exception {
    assertThat(ask("select count(time + 1), sum(n), count_if(time > 0, 3) from root.p.a"))
        .endsWith("|\n|3|9.0|1|\n");
    assertThat(ask("select max_value(time), count(x) from root.p.a where time < 5"))
        .endsWith("|\n|3|2|\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "n + 1, -x, n * x - 1 >"
            + " |Time|root.p.a.n+1|-root.p.a.x|root.p.a.n*root.p.a.x-1|;|1|2.0|-1.5|0.5|;"
            + "|2|3.0|null|null|;|3|null|-3.5|null|;|6|7.0|-6.5|38.0|",
        "n / 2, n % 2, (n + 1) * 2 > |Time|root.p.a.n/2|root.p.a.n%2|(root.p.a.n+1)*2|;"
            + "|1|0.5|1.0|4.0|;|2|1.0|0.0|6.0|;|6|3.0|0.0|14.0|",
        "n*2 > |Time|root.p.a.n*2|;|1|2.0|;|2|4.0|;|6|12.0|",
        "x is null, t like 't%' > |Time|root.p.a.xISNULL|root.p.a.tLIKE't%'|;|1|false|false|;"
            + "|2|true|true|;|3|false|true|;|6|false|false|",
        "t regexp 'o' as o > |Time|o|;|1|true|;|2|true|;|3|false|;|6|false|",
        "case when n = 1 then 'a' when n = 2 then 'b' else 'c' end as c >"
            + " |Time|c|;|1|a|;|2|b|;|6|c|",
        "case n when 1 then 5 end as c > |Time|c|;|1|5.0|;|2|null|;|6|null|",
      })
  void expressionsInSelect(String columns, String table) throws Exception {
    assertThat(ask("select " + columns + " from root.p.a").strip().replace("\n", ";"))
        .isEqualTo(table);
  }

  @Test
  void anExpressionStandsForEachCombinationOfSeries() throws Exception {
    assertThat(ask("select *.n + a.n from root.p where time = 2"))
        .isEqualTo("|Time|root.p.a.n+root.p.a.n|root.p.b.n+root.p.a.n|\n|2|4.0|22.0|\n");
  }

  @Test
  void aFullPathInSelectIsRefused() {
    refused("select root.p.a.n from root.p.a", "can not start with root in select clause");
  }

  @Test
  void constantsOfInAreReadAsTheColumnsType() throws Exception {
    assertThat(ask("select n from root.p.a where n in ('1', 6.0, '2e0')"))
        .endsWith("n|\n|1|1|\n|2|2|\n|6|6|\n");
    assertThat(ask("select ok from root.p.b where ok in ('TRUE')"))
        .endsWith("|2|true|\n|9|true|\n");
    cluster.execute("insert into root.p.a(time,t) values(7,'10')");
    assertThat(ask("select t from root.p.a where t in (10, 'six')"))
        .endsWith("t|\n|6|six|\n|7|10|\n");
  }

  @Test
  void aComparisonWithNanHoldsForNoOrder() throws Exception {
    cluster.execute("insert into root.p.a(time,x) values(7,NaN)");
    assertThat(ask("select x from root.p.a where x > 5")).endsWith("x|\n|6|6.5|\n");
    assertThat(ask("select x from root.p.a where x = x and x != 1.5"))
        .endsWith("|3|3.5|\n|6|6.5|\n");
    assertThat(ask("select max_value(x), min_value(x) from root.p.a")).endsWith("|6.5|1.5|\n");
  }

  @Test
  void variancesKeepTheirDigitsFarFromZero() throws Exception {
    for (int i = 1; i <= 4; i++) {
      cluster.execute(
          "insert into root.p.v(time,x) values(%d,%d)".formatted(i, 1_000_000_000L + 2 * i));
    }
    cluster.execute("insert into root.p.v(time,one) values(1,7)");
    assertThat(ask("select var_pop(x), variance(x), var_samp(one), var_pop(one) from root.p.v"))
        .endsWith("|5.0|6.666666666666667|null|0.0|\n");
    assertThat(
            ask("select stddev_pop(x) * stddev_pop(x), stddev(x) = stddev_samp(x) from root.p.v"))
        .endsWith("|5.000000000000001|true|\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1", "1e200"})
  void aConstantDoesNotVaryInWindowsThatOverlap(String value) throws Exception {
    for (int time = 0; time < 12; time++) {
      cluster.execute("insert into root.p.v(time,x) values(%d,%s)".formatted(time, value));
    }
    assertThat(ask("select stddev(x), var_pop(x) from root.p.v group by ([0, 12), 6ms, 3ms)"))
        .endsWith("|0|0.0|0.0|\n|3|0.0|0.0|\n|6|0.0|0.0|\n|9|0.0|0.0|\n");
  }

  @Test
  void aggregatesOfExpressionsAndExpressionsOfAggregates() throws Exception {
    assertThat(
            ask(
                "select COUNT(n + x), sum(n) / count(n), extreme(x), time_duration(n) from"
                    + " root.p.a"))
        .isEqualTo(
            "|COUNT(root.p.a.n+root.p.a.x)|sum(root.p.a.n)/count(root.p.a.n)|extreme(root.p.a.x)|time_duration(root.p.a.n)|\n"
                + "|2|3.0|6.5|5|\n");
    assertThat(ask("select max_by(t, n), min_by(t, n), mode(t) from root.p.a"))
        .endsWith("|six|one|one|\n");
    assertThat(ask("select count_if(ok = true, 1), count_if(ok = true, 2) from root.p.b"))
        .endsWith("|2|0|\n");
    cluster.execute("insert into root.p.b(time,ok) values(12,true)");
    assertThat(ask("select count_if(ok, 1), count_if(ok, 2), count_if(ok, 'keep=1') from root.p.b"))
        .endsWith("|2|1|1|\n");
    refused("select count(n), x from root.p.a", "hybrid query is not supported");
    refused("select count(n), nosuch(x) from root.p.a", "Function nosuch is not supported");
    refused("select stddev(t) from root.p.a", "stddev takes numbers, not TEXT");
    refused("select sum(count(n)) from root.p.a", "argument of another");
    refused("select n from root.p.a where count(n) > 1", "aggregate count is allowed only in");
    refused("select nosuch(n) from root.p.a", "Function nosuch is not supported");
  }

  @Test
  void windowsOfTime() throws Exception {
    assertThat(ask("select count(n), sum(x) from root.p.a group by ([1, 8), 2ms)"))
        .isEqualTo(
            "|Time|count(root.p.a.n)|sum(root.p.a.x)|\n"
                + "|1|2|1.5|\n|3|0|3.5|\n|5|1|6.5|\n|7|0|null|\n");
    assertThat(ask("select count(n) from root.p.a group by ((1, 7], 2ms)"))
        .isEqualTo("|Time|count(root.p.a.n)|\n|3|1|\n|5|0|\n|7|1|\n");
    assertThat(ask("select count(n) from root.p.a group by ([1, 7), 4ms, 2ms)"))
        .as("overlapping, the last two are cut")
        .isEqualTo("|Time|count(root.p.a.n)|\n|1|2|\n|3|1|\n|5|1|\n");
    assertThat(ask("select count(n) from root.p.a group by ([1, 7), 1ms, 3ms)"))
        .as("with gaps between")
        .isEqualTo("|Time|count(root.p.a.n)|\n|1|1|\n|4|0|\n");
    assertThat(ask("select count(n) from root.p.a where time >= 2 and time < 6 group by (2ms)"))
        .isEqualTo("|Time|count(root.p.a.n)|\n|2|1|\n|4|0|\n");
    assertThat(ask("select __endTime, count(n) from root.p.a group by ([1, 6), 3ms)"))
        .isEqualTo("|Time|__endTime|count(root.p.a.n)|\n|1|3|2|\n|4|5|0|\n");
    refused("select count(n) from root.p.a group by (2ms)", "time range should be specified");
    refused("select n from root.p.a group by ([1, 7), 1ms)", "needs an aggregate");
    refused(
        "select count(n) from root.p.a group by ([0, now()), 1ms)", "at most 100000000 windows");
    refused("select count(n) from root.p.a group by ([1, 604800000), 1d, 1ms)", "may overlap");
  }

  @Test
  void monthsAreThoseOfTheSessionsZone() throws Exception {
    cluster.zone = ZoneId.of("Europe/Berlin");
    cluster.execute(
        "insert into root.p.m(time,n) values(2024-01-31,1),(2024-02-29,2),(2024-03-31,3)");
    assertThat(ask("select count(n) from root.p.m group by ([2024-01-31, 2024-05-01), 1mo)"))
        .isEqualTo(
            "|Time|count(root.p.m.n)|\n"
                + "|2024-01-30T23:00:00Z|1|\n|2024-02-28T23:00:00Z|1|\n"
                + "|2024-03-30T23:00:00Z|1|\n|2024-04-29T22:00:00Z|0|\n");
    assertThat(ask("select count(n) from root.p.m group by ([2024-02-29, 2024-05-01), 1mo)"))
        .as("each from the last day of a month")
        .isEqualTo(
            "|Time|count(root.p.m.n)|\n"
                + "|2024-02-28T23:00:00Z|1|\n|2024-03-30T23:00:00Z|1|\n|2024-04-29T22:00:00Z|0|\n");
    // From the 16th of February on a month has 29 days, and from the 16th of March on 31.
    cluster.execute("insert into root.p.m(time,k) values(2024-03-15T12:00,1),(2024-04-15T12:00,2)");
    assertThat(ask("select sum(k) from root.p.m group by ([2024-02-16, 2024-04-16), 1mo, 29d)"))
        .isEqualTo(
            "|Time|sum(root.p.m.k)|\n|2024-02-15T23:00:00Z|1.0|\n"
                + "|2024-03-15T23:00:00Z|2.0|\n|2024-04-13T23:00:00Z|2.0|\n");
  }

  @Test
  void havingLeavesGroupsOut() throws Exception {
    assertThat(ask("select sum(n) from root.p.a group by ([1, 8), 2ms) having count(n) > 0"))
        .isEqualTo("|Time|sum(root.p.a.n)|\n|1|3.0|\n|5|6.0|\n");
    assertThat(ask("select sum(n) from root.p.a having count(n) > 5"))
        .isEqualTo("|sum(root.p.a.n)|\n");
  }

  /** Each of the series has two runs; the second series' first one follows the first one's last. */
  @Test
  void runsOfDifferentSeriesAreDifferentRuns() throws Exception {
    cluster.execute("insert into root.r.a(time,ok) values(1,true),(2,false),(3,true)");
    cluster.execute("insert into root.r.b(time,ok) values(1,true),(2,false),(3,true)");
    assertThat(
            ask(
                "select count_if(ok, KEEP>=1), count_if(ok, keep=2) from root.r.* group by level ="
                    + " 1"))
        .isEqualTo("|count_if(root.r.*.ok,keep>=1)|count_if(root.r.*.ok,keep=2)|\n|4|0|\n");
    assertThat(ask("select count_if(ok, 2) from root.r.* group by ([1, 4), 3ms), level = 1"))
        .endsWith("|1|0|\n");
  }

  @Test
  void devicesWithAggregates() throws Exception {
    assertThat(ask("select count(n), count(x) from root.p.* align by device"))
        .isEqualTo("|Device|count(n)|count(x)|\n|root.p.a|3|3|\n|root.p.b|3|null|\n");
    assertThat(
            ask(
                "select sum(n) from root.p.* group by ([1, 5), 2ms) having sum(n) > 3"
                    + " order by time desc align by device"))
        .isEqualTo("|Time|Device|sum(n)|\n|3|root.p.b|30.0|\n|1|root.p.b|20.0|\n");
  }

  @Test
  void aDeviceWithoutTheSeriesHasNoValue() throws Exception {
    cluster.execute("create timeseries root.p.a.f FLOAT");
    cluster.execute("insert into root.p.a(time,f) values(2,2.5)");
    assertThat(ask("select -f, n from root.p.* where time = 2 align by device"))
        .isEqualTo("|Time|Device|-f|n|\n|2|root.p.a|-2.5|2|\n|2|root.p.b|null|20|\n");
    assertThat(ask("select -max_value(f), count(n) from root.p.* align by device"))
        .isEqualTo("|Device|-max_value(f)|count(n)|\n|root.p.a|-2.5|3|\n|root.p.b|null|3|\n");
  }

  @Test
  void devicesInOrder() throws Exception {
    assertThat(
            ask("select n from root.p.* order by time desc, device desc limit 3 align by device"))
        .isEqualTo("|Time|Device|n|\n|9|root.p.b|90|\n|6|root.p.a|6|\n|3|root.p.b|30|\n");
    assertThat(ask("select n from root.p.* order by device desc, time desc align by device"))
        .isEqualTo(
            "|Time|Device|n|\n|9|root.p.b|90|\n|3|root.p.b|30|\n|2|root.p.b|20|\n"
                + "|6|root.p.a|6|\n|2|root.p.a|2|\n|1|root.p.a|1|\n");
    assertThat(ask("select * from root.p.* slimit 1 soffset 1 align by device"))
        .as("a slice of the columns, whichever devices have them")
        .isEqualTo(
            "|Time|Device|x|\n"
                + "|1|root.p.a|1.5|\n"
                + "|3|root.p.a|3.5|\n"
                + "|6|root.p.a|6.5|\n");
    assertThat(ask("select * from root.p.* where time = 2 slimit 1 align by device"))
        .isEqualTo("|Time|Device|t|\n|2|root.p.a|two|\n");
  }

  @Test
  void momentsAreCalculatedWithAsNumbers() throws Exception {
    cluster.execute("create timeseries root.p.w.at TIMESTAMP");
    cluster.execute("insert into root.p.w(time,at) values(1,5)");
    assertThat(ask("select -at, at - time from root.p.w")).endsWith("|1|-5|4.0|\n");
    refused("select at from root.p.w where time > 9223372036854775807 + 1", "out of range");
  }

  @Test
  void devicesShareColumnsByNameAndMeaning() throws Exception {
    assertThat(ask("select n as v, x, n from root.p.a where time = 1 align by device"))
        .isEqualTo("|Time|Device|v|x|n|\n|1|root.p.a|1|1.5|1|\n");
    refused("select * as v from root.p.* align by device", "only be matched with one");
  }

  @Test
  void lastPointsAreSorted() throws Exception {
    assertThat(ask("select last n, x from root.p.* order by time desc, timeseries desc limit 2"))
        .isEqualTo(
            "|Time|Timeseries|Value|DataType|\n"
                + "|9|root.p.b.n|90|INT32|\n|6|root.p.a.x|6.5|DOUBLE|\n");
    assertThat(ask("select last n, x from root.p.* order by datatype, value desc"))
        .endsWith("|6|root.p.a.x|6.5|DOUBLE|\n|9|root.p.b.n|90|INT32|\n|6|root.p.a.n|6|INT32|\n");
    assertThat(ask("select last n from root.p.* order by timeseries desc, time"))
        .endsWith("|9|root.p.b.n|90|INT32|\n|6|root.p.a.n|6|INT32|\n");
    refused("select last n from root.p.* order by n", "n in order by clause doesn't exist");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      quoteCharacter = '^',
      value = {
        "time <> 6 = |2|root.p.a.n|2|INT32|",
        "time in (1, 3) = |1|root.p.a.n|1|INT32|",
        "not (time > 1) = |1|root.p.a.n|1|INT32|",
        "time < 2 or time > 7 = |1|root.p.a.n|1|INT32|",
        "time % 2 > 0 and time < 5 = |1|root.p.a.n|1|INT32|",
        "time > 9 or time < 1 = ^^",
      })
  void lastPointsWithConditionsOnTime(String condition, String point) throws Exception {
    assertThat(ask("select last n from root.p.a where " + condition))
        .isEqualTo("|Time|Timeseries|Value|DataType|\n" + point + (point.isEmpty() ? "" : "\n"));
    refused("select last n from root.p.a where n > 1 or " + condition, "Only time filters");
  }

  @Test
  void rowsAreSortedByValues() throws Exception {
    assertThat(ask("select t from root.p.a order by n desc"))
        .isEqualTo("|Time|root.p.a.t|\n|6|six|\n|2|two|\n|1|one|\n|3|three|\n");
    assertThat(ask("select t from root.p.a order by n desc nulls first, time limit 2"))
        .isEqualTo("|Time|root.p.a.t|\n|3|three|\n|6|six|\n");
    assertThat(
            ask(
                "select count(n) as c from root.p.a group by ([1, 8), 2ms) order by c desc, time"
                    + " desc"))
        .isEqualTo("|Time|c|\n|1|2|\n|5|1|\n|7|0|\n|3|0|\n");
  }

  @Test
  void missingValuesAreFilled() throws Exception {
    assertThat(ask("select n, x, t from root.p.* fill(previous)"))
        .isEqualTo(
            "|Time|root.p.a.n|root.p.b.n|root.p.a.x|root.p.a.t|\n|1|1|null|1.5|one|\n"
                + "|2|2|20|1.5|two|\n|3|2|30|3.5|three|\n|6|6|30|6.5|six|\n|9|6|90|6.5|six|\n");
    assertThat(ask("select n, x, t from root.p.a fill(linear)"))
        .isEqualTo(
            "|Time|root.p.a.n|root.p.a.x|root.p.a.t|\n|1|1|1.5|one|\n|2|2|2.5|two|\n"
                + "|3|3|3.5|three|\n|6|6|6.5|six|\n");
    assertThat(ask("select n, x, t from root.p.* where time < 4 fill(0.5)"))
        .endsWith("|1|1|null|1.5|one|\n|2|2|20|0.5|two|\n|3|null|30|3.5|three|\n");
  }

  @Test
  void neighboursAreGrouped() throws Exception {
    assertThat(ask("select __endTime, count(n), sum(x) from root.p.a group by session(1ms)"))
        .isEqualTo(
            "|Time|__endTime|count(root.p.a.n)|sum(root.p.a.x)|\n|1|3|2|5.0|\n|6|6|1|6.5|\n");
    assertThat(ask("select sum(x) from root.p.a group by variation(n, 1)"))
        .isEqualTo("|Time|sum(root.p.a.x)|\n|1|1.5|\n|6|6.5|\n");
    assertThat(
            ask(
                "select __endTime, sum(x) from root.p.a group by variation(n, 1,"
                    + " ignoreNull=false)"))
        .isEqualTo("|Time|__endTime|sum(root.p.a.x)|\n|1|2|1.5|\n|3|3|3.5|\n|6|6|6.5|\n");
    assertThat(ask("select count(n) from root.p.a group by condition(x > 2, keep>=2)"))
        .isEqualTo("|Time|count(root.p.a.n)|\n|3|1|\n");
    assertThat(ask("select sum(n) from root.p.a group by count(n, 2)"))
        .isEqualTo("|Time|sum(root.p.a.n)|\n|1|3.0|\n");
    assertThat(ask("select count(n) from root.p.* group by session(2ms) align by device"))
        .isEqualTo(
            "|Time|Device|count(n)|\n"
                + "|1|root.p.a|2|\n"
                + "|6|root.p.a|1|\n"
                + "|2|root.p.b|2|\n"
                + "|9|root.p.b|1|\n");
  }
}
