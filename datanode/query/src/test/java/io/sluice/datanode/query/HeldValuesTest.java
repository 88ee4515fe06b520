package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.aggregate.Percentile;
import io.sluice.datanode.routing.FakeDatabases;
import io.sluice.storage.read.QueryMemory;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.column.LongColumn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeldValuesTest {
  private static final long NOW = FakeDatabases.NOW_MS;

  private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void insert() throws StatusException {
    run(
        "create timeseries root.a.p1.kw with datatype=DOUBLE tags(maker=acme)",
        "create timeseries root.a.p2.kw with datatype=DOUBLE tags(maker=bolt)",
        "create timeseries root.b.p1.kw with datatype=DOUBLE tags(maker=acme)",
        "insert into root.a.p1(time, kw) values (0, 10), (4000, 20)",
        "insert into root.a.p1(time, running) values (1000, true), (6000, false)",
        "insert into root.a.p2(time, kw) values (1, 1), (5000, 3)",
        "insert into root.a.p2(time, kw@quality) values (1, 192), (5000, 192), (8000, 500)",
        "insert into root.a.p2(time, running) values (0, false), (7000, true)",
        "insert into root.b.p1(time, kw, running) values (0, 100, true)");
  }

  private void run(String... statements) throws StatusException {
    for (String statement : statements) {
      cluster.execute(statement);
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select kw from root.a.p1, root.a.p2 hold where time = 4500; 20.0,1.0
          select kw from root.a.p1, root.a.p2 hold where running and time >= 1000 and time < 9000; 10.0,null / 20.0,null / 20.0,null / null,3.0 / null,null
          select kw from root.a.p1 where time in (100, 4100) hold; 10.0 / 20.0
          select kw from root.a.p2 hold order by time desc limit 2; null / 3.0
          select kw from root.a.p1 hold for 1s; 10.0 / null / 20.0 / null
          select kw from root.a.p2 hold where time = 9000 fill(-1); -1.0
          select k* from root.a.p2 hold where time = 9000; null
          select *@quality from root.a.p2 hold where time = 9000; 500.0
          select time_integral(kw) from root.a.p1, root.a.p2 hold where running and time < 9000; 70.0,3.0
          select time_integral(kw) from root.a.** hold where running and time < 9000 group by level = 1; 73.0
          select time_integral(kw) from root.b.p1 hold where root.a.p1.running and time < 9000; 500.0
          select time_integral(kw) from root.** hold where running and time < 9000 group by tags(maker); acme,970.0 / bolt,3.0
          select time_integral(kw * cast(running as int32)) from root.** hold where time < 9000 group by tags(maker); acme,970.0 / bolt,3.0
          select max_value(total(p*.kw)), min_value(total(p*.kw)) from root.a, root.b hold; 23.0,100.0,11.0,100.0
          select coverage(total(p*.kw)) from root.a hold where time >= 2000 and time < 10000; 0.75
          select max_value(total(p*.running)) from root.a hold; 1.0
          select max_by(time, kw), mode(kw), extreme(kw) from root.a.p1 hold where time < 5000; 4000,10.0,20.0
          select percentile(kw, 0.4), percentile(kw, 'rank'='0.41'), percentile(kw, 0) from root.a.p1 hold where time < 10000; 10.0,20.0,10.0
          select avg(case when running then 1 else 0 end) from root.a.p1 hold where time >= 0 and time < 11000; 0.5
          select diff(time_integral(kw)) from root.a.p1 hold group by ([0, 8000), 4s) order by time desc; 40.0 / null
          select last_value(kw) from root.a.p1 hold group by ((0, 8000], 4s); 20.0 / 20.0
          select time_integral(kw) as e from root.*.* hold where time < 2000 order by e desc limit 1 align by device; root.b.p1,200.0
          select max_value(kw) from root.*.* hold having max_value(kw) < 5 align by device; root.a.p2,3.0
          select __endTime, time_duration(running) from root.a.p1 hold group by condition(running); 5999,5000
          select avg(kw) from root.a.p1 hold where nothing > 1; 701: nothing in WHERE matches no series
          select median(kw), percentile(kw, 0.25), percentile(kw, 1) from root.a.p1; 15.0,12.5,20.0
          select median(kw) from root.a.* group by level = 1; 6.5
          select median(kw) from root.a.p1 group by ([0, 9000), 5s, 4s); 15.0 / 20.0 / null
          """)
  void answers(String sql, String expected) {
    cluster.check(sql, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          select kw from root.c.p hold; 10.0 / null / 20.0 / null
          select kw from root.c.p hold where time = 1500; null
          select avg(kw), coverage(kw), count(kw) from root.c.p hold where time >= 0 and time < 4000; 15.0,0.5,4
          select last_value(kw), max_time(kw) from root.c.p hold where time < 4000; 20.0,2999
          select first_value(kw), min_time(kw) from root.c.p hold where time >= 1500; 20.0,2000
          select time_duration(kw) from root.c.p hold where not (kw > 100); 2000
          select coverage(total(kw)) from root.c.p hold where time >= 0 and time < 4000; 0.5
          select avg(n / n), coverage(n / n) from root.c.p hold where time >= 0 and time < 4000; 1.0,0.75
          select time_duration(n) from root.c.p hold where not (n / n > 5) and time < 4000; 3000
          select coverage(sqrt(n - 1)) from root.c.p hold where time >= 0 and time < 4000; 0.75
          select avg(kw), last_value(kw) from root.c.p; NaN,NaN
          """)
  void nanIsUnknownOnlyWithHold(String sql, String expected) throws StatusException {
    run(
        "create timeseries root.c.p.kw with datatype=FLOAT",
        "create timeseries root.c.p.n with datatype=INT64",
        "insert into root.c.p(time, kw, n) values (0, 10, 1), (1000, NaN, 0), (2000, 20, 2), (3000, NaN, 3)");

    cluster.check(sql, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select sum(kw) from root.a.* hold; total(pump*.x)
          select count_if(running, 1) from root.a.p1 hold; counter_increase
          select count(kw > 1) from root.a.p1 hold; time_duration
          select diff(kw) from root.a.p1 hold; diff(avg(x))
          select top_k(kw, 'k'='1') from root.a.p1 hold; Use RAW
          select kw from root.a.p1 hold fill(previous); Omit FILL
          select last kw from root.a.p1 hold; WHERE time =
          select p*.kw * p*.kw from root.a hold; Move the wildcard to FROM
          select p1.kw from root.a hold where p*.running; Move the wildcard to FROM
          select avg(kw) from root.a.* hold having avg(kw) > 1; ALIGN BY DEVICE
          select avg(kw) from root.a.* hold group by condition(running); ALIGN BY DEVICE
          select last_value(kw) from root.a.* hold group by level = 1; ALIGN BY DEVICE
          select avg(kw) from root.a.p1 hold group by session(1s); CONDITION
          select avg(kw) from root.a.p1 hold group by condition(running, keep >= 2); HAVING
          select avg(kw) from root.a.p1 hold where time % 2 = 0; hour_of_day
          select time_integral(kw, 'maxGap'='1s') from root.a.p1 hold; HOLD FOR
          select time_integral(kw, 'method'='linear') from root.a.p1 hold; use RAW
          select coverage(kw) from root.a.p1 hold; WHERE time >=
          select coverage(kw) from root.a.p1 raw; Omit RAW
          select total(p*.kw) from root.a raw; Omit RAW
          select p1.kw, kw from root.a, root.a.p1 hold where running; only one of them
          select percentile(kw, 95) from root.a.p1; 0.95
          select kw from root.a.p1 hold for 1mo; fixed length
          select avg(kw) from root.a.p1 group by ([0, 9), shift, 'UTC'); SHIFT('06:00'
          select avg(kw) from root.a.p1 group by ([0, 9), shift('24:00'), 'UTC'); '23:59'
          """)
  void refusesWithTheAlternative(String sql, String alternative) {
    assertThat(cluster.values(sql)).startsWith("701: ").contains(alternative);
  }

  @Test
  void holdIsNotReserved() throws StatusException {
    run("insert into root.hold.hold(time, hold) values (1, 7)");

    cluster.check(
        "select hold as hold from root.hold.hold hold where hold > 1 and time = 5", "7.0");
  }

  @Test
  void nothingIsKnownAfterTheStartOfTheStatement() throws StatusException {
    run(
        "insert into root.c.p(time, running) values (%d, true), (%d, true)"
            .formatted(NOW - 1_999, NOW + 5_000));

    cluster.check(
        "select time_integral(running), coverage(running), count(running) from root.c.p hold group by ([now() - 1999ms, now() + 6001ms), 8s)",
        "2.0,0.25,2");
    cluster.check("select time_integral(running), count(running) from root.c.p hold", "2.0,2");
    cluster.check("select running from root.c.p hold", "true");
    cluster.check("select running from root.c.p hold where time = now() + 1ms", "null");
  }

  @Test
  void repeatingAValueChangesOnlyRowsAndCounts() throws StatusException {
    String select =
        "select avg(kw), median(kw), stddev(kw), mode(kw), counter_increase(kw), max_time(kw) from root.a.p1 hold where running group by ([0, 8000), 4s)";
    String before = cluster.values(select);

    run("insert into root.a.p1(time, kw) values (2000, 10), (3000, 10), (5000, 20)");

    cluster.check(select, before);
    cluster.check("select count(kw) from root.a.p1 hold", "5");
  }

  @Test
  void aQualityAppliesToASeriesUnderItsAliasAndWithBackquotes() throws StatusException {
    run(
        "create timeseries root.c.p.`oil temp`(oil) with datatype=DOUBLE",
        "insert into root.c.p(time, `oil temp`, `oil temp@quality`) values (0, 1, 192), (1000, 99, 0)");

    cluster.check("select max_value(oil), time_duration(oil) from root.c.p hold", "1.0,1000");
  }

  @Test
  void shiftsAndHoursFollowSummerTime() {
    String hours = "select time_integral(running, 'unit'='1h') from root.b.p1 hold ";
    String spring = "[2026-03-28T06:00:00+01:00, 2026-03-29T14:00:00+02:00)";
    String autumn = "[2026-10-25T00:00:00+02:00, 2026-10-26T00:00:00+01:00)";

    cluster.check(
        hours + "group by (" + spring + ", SHIFT('6:00', '22:00', '14:00'), 'Europe/Berlin')",
        "8.0 / 8.0 / 7.0 / 8.0");
    cluster.check(
        hours + "group by (" + spring + ", SHIFT('02:30', '03:00', '06:00'), 'Europe/Berlin')",
        "20.0 / 3.0 / 8.0");
    assertThat(
            cluster.values(hours + "group by (" + autumn + ", HOUR, 'Europe/Berlin')").split(" / "))
        .hasSize(25)
        .containsOnly("1.0");
    cluster.check(
        hours
            + "where hour_of_day(time, 'Europe/Berlin') < 6 group by ("
            + autumn
            + ", DAY, 'Europe/Berlin')",
        "7.0");
    cluster.check(
        hours + "where day_of_week(time, 'Europe/Berlin') = 7 group by (" + spring + ", 1w)",
        "13.0");
  }

  @Test
  void theHourOfAPointIsInTheZoneOfTheSessionByDefault() {
    cluster.zone = ZoneId.of("+05:30");

    cluster.check(
        "select kw, hour_of_day(time), day_of_week(time) from root.b.p1 where hour_of_day(time, 'UTC') = 0",
        "100.0,5,4");
  }

  @Test
  void descendingRowsAreThoseInAscendingOrderAcrossSlices() throws StatusException {
    run(
        IntStream.range(0, 10_000)
            .mapToObj(i -> "(" + 3 * i + "," + i + ")")
            .collect(Collectors.joining(",", "insert into root.c.p(time, x) values ", "")));
    String select = "select x from root.c.p hold for 2ms where time >= 1";
    List<List<Object>> rows = cluster.rows(select);
    Collections.reverse(rows);

    assertThat(cluster.rows(select + " order by time desc")).hasSize(20_000).isEqualTo(rows);
  }

  @Test
  void percentilesReleaseTheirMemoryAndRefuseWhatDoesNotFit() throws StatusException {
    var memory = new QueryMemory(new QueryMemory.Options(1, 0, 0));
    try (QueryMemory.Share share = memory.share()) {
      Accumulator median =
          share.run(
              Percentile.of(
                          List.of(TSDataType.INT64),
                          new Attributes("median", Map.of(), TimeBase.UTC_MS),
                          /* held= */ false)
                      .accumulators()
                  ::get);
      Column values =
          new LongColumn(1_000_000, Optional.empty(), LongStream.range(0, 1_000_000).toArray());

      median.add(values, new Column[] {values}, 0, 1_000);
      assertThat(memory.usedBytes()).isPositive();
      assertThatThrownBy(() -> median.add(values, new Column[] {values}, 0, 1_000_000))
          .hasMessageContaining("median(round(x, 2))");
      median.discard();
      assertThat(memory.usedBytes()).isZero();
    }
  }

  @Test
  void needsAllNodesUpgraded() {
    cluster.databases.features = new ClusterFeatures(5, List.of());

    cluster.check("select kw from root.a.p1 hold", "300: Cannot use HOLD");
  }

  /** Series that have a value in every row take a shorter path through the operator. */
  @ParameterizedTest
  @ValueSource(strings = {"@online, false", "x@quality, 500", "@sequence, 1", "x@quality, 192"})
  void sharedTimestampsGiveTheResultsOfSeparateOnes(String mark) throws StatusException {
    run(
        IntStream.range(0, 5_000)
            .mapToObj(i -> "(" + 3 * i + "," + i + ")")
            .collect(Collectors.joining(",", "insert into root.c.p(time, x) values ", "")),
        "insert into root.c.p(time, %s) values (9000, %s)".formatted((Object[]) mark.split(",")));

    for (String query :
        List.of(
            "select x from root.c.p %s where time >= 1 and time < 20000",
            "select time_integral(x * 2), coverage(x * 2) from root.c.p %s group by ([1, 20000), 3001ms)")) {
      assertThat(cluster.rows(query.formatted("hold")))
          .isEqualTo(cluster.rows(query.formatted("hold for 1h")));
    }
  }
}
