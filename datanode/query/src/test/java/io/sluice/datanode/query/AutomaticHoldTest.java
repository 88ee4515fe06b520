package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.datanode.routing.SamplingWrites;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesKey;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries without HOLD and RAW, on series of every kind of sampling. */
class AutomaticHoldTest {
  private static final String WINDOWS = " group by ([0, 10000), 5s)";

  private final QueriedCluster cluster = new QueriedCluster();

  /**
   * The same readings from a collector, from MQTT on change and at an interval, and from a client.
   */
  @BeforeEach
  void insert() throws StatusException {
    for (String device : List.of("plc", "event", "timer", "client")) {
      cluster.execute(
          "insert into root.s.%s(time, kw) values (0, 10), (4000, 40), (4500, 20), (9000, 5)"
              .formatted(device));
      cluster.execute(
          "insert into root.s.%s(time, running) values (1, true), (6000, false)".formatted(device));
    }
    set("root.s.plc", Sampling.onChange(Sampling.SetBy.COLLECTOR));
    set("root.s.event", Sampling.undecided(Sampling.SetBy.MQTT));
    set("root.s.timer", Sampling.sampled(Duration.ofSeconds(4), Sampling.SetBy.MQTT));
    cluster.execute("insert into root.s.plc(time, kw@quality) values (0, 192)");
    cluster.execute("insert into root.s.event(time, kw@quality) values (0, 192), (4000, 64)");
    cluster.execute("insert into root.old.plc.pump(time, kw) values (0, 10), (4000, 40)");
    cluster.execute("insert into root.old.plc(time, @sequence) values (4999, 1)");
  }

  private void set(String device, Sampling sampling) throws StatusException {
    SamplingWrites.store(
        cluster.databases,
        List.of(
            SamplingUpdate.of(new SeriesKey(device, "kw"), sampling),
            SamplingUpdate.of(new SeriesKey(device, "running"), sampling)));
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
          avg(kw) from root.s.plc; 14.0 / 17.0
          avg(kw) from root.s.event; 14.0 / 17.0
          avg(kw) from root.s.timer; 23.333333333333332 / 5.0
          avg(kw) from root.s.client; 23.333333333333332 / 5.0
          avg(kw) from root.s.plc raw; 23.333333333333332 / 5.0
          avg(kw) from root.old.plc.pump; 16.0 / null
          time_integral(kw) from root.s.plc; 70.0 / 85.0
          time_integral(kw) from root.s.timer; 70.0 / 85.0
          max_value(kw), count(kw), max_time(kw) from root.s.plc; 40.0,3,4500 / 20.0,1,9000
          avg(kw) / count(kw), __endTime from root.s.plc; 4.666666666666667,4999 / 17.0,9999
          avg(plc.kw), avg(client.kw), sum(client.kw) from root.s; 14.0,23.333333333333332,70.0 / 17.0,5.0,5.0
          avg(kw), sum(kw) from root.s.event; 14.0,70.0 / 17.0,5.0
          avg(kw), sum(kw) from root.s.event where kw > 10; 30.0,60.0 / 20.0,null
          time_integral(kw) from root.s.plc where running; 69.99 / 20.0
          count(kw) from root.s.timer where running; 2 / 0
          time_integral(kw) from root.s.client where root.s.plc.running; 69.99 / 20.0
          time_integral(kw) from root.s.plc, root.s.event where running; 69.99,69.99 / 20.0,20.0
          count(kw), avg(kw) from root.s.plc, root.s.event where kw@quality = 192; 3,1,14.0,10.0 / 1,0,17.0,null
          coverage(kw) from root.old.plc.pump; 1.0 / 0.0
          max_value(total(plc.kw, event.kw)) from root.s; 80.0 / 40.0
          """)
  void eachAggregateFollowsTheSamplingOfItsSeries(String query, String answer) {
    cluster.check("select " + query + WINDOWS, answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select kw, running from root.s.plc where time < 4500; 10.0,null / null,true / 40.0,null
          select kw from root.s.plc where kw > 10; 40.0 / 20.0
          select diff(kw) from root.s.plc; null / 30.0 / -20.0 / -15.0
          select kw from root.s.plc where running and time < 7000; 10.0 / 40.0 / 20.0
          select plc.kw + client.kw from root.s where time = 4200; 80.0
          select kw, running from root.s.plc where time >= 5000 and time < 9000 fill(previous); 20.0,true / 20.0,false
          select kw from root.s.plc where time >= 4000 and time < 9000 fill(previous, 1s); 40.0 / 20.0 / null
          select last_value(kw) from root.old.plc.pump group by ([4500, 5500), 500ms) fill(previous); 40.0 / null
          select max_value(old.plc.pump.kw), max_value(s.client.kw) from root group by ([4500, 5500), 500ms) fill(previous); 40.0,20.0 / null,20.0
          select avg(kw) from root.s.plc, root.s.client where time < 5000 align by device; root.s.client,23.333333333333332 / root.s.plc,14.0
          select kw from root.s.plc, root.s.client where running and time < 4500 align by device; root.s.client,null / root.s.plc,10.0 / root.s.plc,40.0
          select avg(kw) from root.s.plc, root.s.client where time < 5000 group by level = 1; 14.0
          select avg(kw), sum(kw) from root.s.event where time < 5000 group by tags(hall); NULL,14.0,70.0
          select __endTime, max_value(kw) from root.s.client where time < 9000 group by condition(running); 5999,40.0
          select __endTime, count(running) from root.s.plc where time < 9000 group by variation(running); 5999,1 / 8999,1
          select avg(kw) from root.s.event group by session(1s); 10.0 / 30.0 / 5.0
          select count(kw) from root.s.plc group by session(1s); 1 / 2 / 1
          select avg(kw) as mean, count(kw) from root.s.plc group by ([0, 10000), 5s) having mean > 15; 17.0,1
          """)
  void answers(String sql, String answer) {
    cluster.check(sql, answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select sum(kw) from root.s.plc; Use time_integral(x); 75.0
          select sum(kw) from root.s.plc, root.s.client align by device; root.s.plc.kw is sent on change; root.s.client,75.0 / root.s.plc,75.0
          select sum(kw) from root.s.timer where running; timestamps of its MQTT messages; null
          select time_integral(kw, 'method'='linear') from root.s.plc; always uses steps; 171.25
          select time_integral(running, 'maxGap'='1s') from root.s.plc; HOLD FOR; 1.0
          select avg(kw) from root.s.plc group by session(1s); use time windows; 10.0 / 30.0 / 5.0
          select kw from root.s.plc where time < 1 fill(linear); FILL would invent; 10.0
          """)
  void whatHeldValuesCannotAnswerIsRefused(String sql, String cause, String ofPoints) {
    String error = cluster.values(sql);
    String lead = "If you mean the stored points, use: ";
    assertThat(error).startsWith("701: ").contains(cause, lead);

    cluster.check(error.substring(error.indexOf(lead) + lead.length()), ofPoints);
  }

  @Test
  void heldAndStoredColumnsStayInStepOverManyBlocks() throws StatusException {
    String rest = " from root.s%s group by ([0, 10000), 3ms)";
    List<List<Object>> held = cluster.rows("select avg(plc.kw)" + rest.formatted(" hold"));
    List<List<Object>> stored = cluster.rows("select avg(client.kw)" + rest.formatted(" raw"));

    List<List<Object>> both =
        cluster.rows("select avg(plc.kw), avg(client.kw)" + rest.formatted(""));

    assertThat(both).hasSize(3_334);
    assertThat(both.stream().map(row -> row.subList(0, 2))).isEqualTo(held);
    assertThat(both.stream().map(row -> row.get(2)))
        .isEqualTo(stored.stream().map(row -> row.get(1)).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"root.many", "root.many.plc"})
  void aCollectorIsRecognizedAmongManyDevices(String level) throws StatusException {
    for (int device = 0; device < 101; device++) {
      cluster.execute(
          "insert into root.many.plc.d%d(time, kw) values (0, 10), (4000, 40)".formatted(device));
    }
    String mean = "select avg(kw) from root.many.plc.* where time < 5000 group by level = 1";
    cluster.check(mean, "25.0");

    cluster.execute("insert into %s(time, @sequence) values (4999, 1)".formatted(level));

    cluster.check(mean, "16.0");
  }

  @Test
  void explainSaysWhetherValuesAreHeld() {
    assertThat(cluster.values("explain select avg(kw) from root.s.plc")).contains("Hold each");
    assertThat(cluster.values("explain select avg(kw) from root.s.client")).doesNotContain("Hold");
  }
}
