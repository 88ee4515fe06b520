package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MistakenQueriesTest {
  private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void insert() throws StatusException {
    for (String statement :
        List.of(
            "insert into root.a.p1(time, Temp, volts, amps, state) values (0, 60, 400, 10, 'on'), (2000, 130, 400, 20, 'off')",
            "insert into root.a.p2(time, Temp, volts, amps, state) values (1, 70, 200, 1, 'on'), (2001, 80, 200, 2, 'on')",
            "insert into root.c.p(time, running, setpoint) values (0, true, 50), (8000, false, 80)",
            "insert into root.c.p(time, kw, kw@quality) values (1000, 1, 192), (2000, 3, 192), (3000, 5, 192), (9000, 0, 192)",
            "insert into root.g.p(time, running, flow) values (0, true, 1), (20000, false, 3)",
            "insert into root.m.p(time, running, setpoint) values (0, true, 2), (60000, false, 3)",
            "insert into root.f.p(time, price) values (now() + 1h, 1), (now() + 90m, 3), (now() + 2h, 9)",
            "insert into root.g(time, @online) values (2000, false), (20000, true)",
            "insert into root.f.p(time, running) values (now() - 2s + 1ms, true)")) {
      cluster.execute(statement);
    }
    for (int second = 0; second < 60; second++) {
      cluster.execute(
          "insert into root.m.p(time, kw) values (%d, 20)".formatted(second * 1000 + 7));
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
          select time_integral(kw) from root.c.p where running and time < 9000; root.c.p.running is false; 29.0
          select time_integral(flow) from root.g.p where time < 30000; recorded gaps of root.g.p.flow; 32.0
          select avg(kw) from root.m.p where running = true and time < 70000; running has too few points; 20.0
          select time_integral(kw * setpoint) from root.m.p where time < 2007; setpoint has too few points; 80.0
          select Temp from root.a.* where Temp > 100 align by time limit 5; matches several series; root.a.p1,130.0
          select Temp from root.a.* where Temp > 100; matches several series; root.a.p1,130.0
          select Temp from root.a.* raw where Temp > 100; matches several series; root.a.p1,130.0
          select max_value(Temp) from root.a.* having max_value(Temp) > 100; in HAVING matches; root.a.p1,130.0
          select max_value(Temp) from root.a.* hold having max_value(Temp) > 100; in HAVING matches; root.a.p1,130.0
          select sum(volts * amps) from root.a.* group by level = 1; combine volts of each device with amps; root.a.p1,12000.0 / root.a.p2,600.0
          select max_value(volts * amps) from root.a.* group by ([0, 2000), 2s), level = 1; combine volts; 4000.0
          select count(Temp) from root.a.p1 where temp > 100; case-sensitive; 1
          select count(Temp) from root.a.* where temp > 100; case-sensitive. Temp in WHERE matches; root.a.p1,1 / root.a.p2,0
          select Temp - 30 as t from root.a.p1 where t * 2 > 100; name of a column; 100.0
          select Temp from root.a.p1 hold where state = off; matches no series; 130.0
          select max_value(Temp) into root.x.::(top) from root.a.* where Temp > 100; matches several; root.a.p1,max_value(Temp),root.x.p1.top,1 / root.a.p2,max_value(Temp),root.x.p2.top,0
          """)
  void theSuggestedStatementGivesTheRightAnswer(String sql, String problem, String answer) {
    String error = cluster.values(sql);
    assertThat(error).startsWith("701: ").contains(problem, " Use: ");

    cluster.check(error.substring(error.indexOf(" Use: ") + " Use: ".length()), answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select Temp from root.a.p1 where nothing > 1; SHOW TIMESERIES root.a.p1.**
          explain select Temp from root.a.p1 where nothing > 1; SHOW TIMESERIES root.a.p1.**
          select Temp from root.a.p1 where root.a.line-b.Temp > 1; hyphen needs backquotes
          select avg(Temp) as t from root.a.p1 where t > 1; HAVING
          select Temp from root.a.p1 where *s > 1; with OR
          select Temp from root.a.* where *s > 1 align by device; with OR
          select Temp from root.a.* where root.a.*.Temp > 1; wildcard into FROM
          select Temp from root.a.* where root.a.*.Temp > 1 align by device; wildcard into FROM
          select sum(kw * setpoint) from root.m.p; or RAW
          select kw from root.c.p order by null; as in ORDER BY 1
          select kw from root.c.p order by 'kw'; without quotes
          select max_value(Temp) from root.a.* order by 2 align by device; without Time and Device, as in ORDER BY 1
          select *, kw from root.c.p order by 2; Use ORDER BY kw
          """)
  void givesAdviceIfNoStatementFits(String sql, String advice) {
    assertThat(cluster.values(sql)).startsWith("701: ").contains(advice).doesNotContain("Use: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select max_value(Temp) from root.a.* order by 1 align by device; root.a.p2,80.0 / root.a.p1,130.0
          select amps, Temp as t from root.a.p1 order by 't' desc; 20.0,130.0 / 10.0,60.0
          select -amps as Temp, Temp as t from root.a.p1 order by 2 desc; -20.0,130.0 / -10.0,60.0
          select last_value(setpoint) from root.c.p group by ([4000, 10000), 2s) fill(previous); 50.0 / 50.0 / 80.0
          select last_value(setpoint) from root.c.p raw group by ([4000, 10000), 2s) fill(previous); null / null / 80.0
          select kw, setpoint from root.c.p where time >= 3000 and time < 9000 fill(previous, 5s); 5.0,50.0 / 5.0,80.0
          select kw, setpoint from root.c.p where time >= 3000 and time < 9000 fill(previous, 2s); 5.0,null / null,80.0
          select kw, setpoint from root.c.p where time < 2000 order by time desc fill(previous); 1.0,50.0 / null,50.0
          select avg(kw) from root.c.p group by ([4000, 10000), 2s) fill(linear); 2.666666666666667 / 1.3333333333333335 / 0.0
          select diff(kw) from root.c.p order by time desc limit 2; -5.0 / 2.0
          select diff(kw) from root.c.p order by device, time desc limit 2 align by device; root.c.p,-5.0 / root.c.p,2.0
          select kw from root.c.p where diff(kw) > 0 order by time desc; 5.0 / 3.0
          select time_integral(running) from root.c.p where running and time >= 0 and time < 30000; 8.0
          select time_integral(running) from root.g.p where time >= 0 and time < 30000; 2.0
          select time_integral(running) from root.f.p group by ([now() - 1h, now() + 1h), 2h); 1.999
          select time_integral(running, 'edges'='extend') from root.f.p where time >= now() - 2s + 1ms and time < now() + 1h; 1.999
          select time_weighted_avg(price, 'method'='step') from root.f.p group by ([now() + 1h, now() + 2h), 1h); 2.0
          """)
  void returnsWhatItsAuthorMeans(String sql, String answer) {
    cluster.check(sql, answer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select * from root.**",
        "select avg(kw) from root.c.p where running",
        "select avg(kw) / avg(setpoint), median(kw) - median(setpoint) from root.m.p",
        "select avg(kw) from root.c.p where kw@quality = 192",
        "select kw from root.m.p where running",
        "select avg(kw) from root.m.p where setpoint is null or setpoint = 0",
        "select avg(setpoint) from root.m.p where kw > 1",
        "select count_time(*) from root.m.p",
        "select volts * amps from root.a.p1 where Temp > 1",
        "select volts * amps from root.a.* where Temp > 1 align by device",
        "select sum(volts) / count(amps) from root.a.* group by level = 1",
        "select Temp * 1.8 from root.a.* where time > 0",
        "select time_integral(running, 'maxGap'='1s') from root.g.p",
        "select time_integral(Temp) from root.a.p1",
        "select nothing from root.a.p1 where nothing > 1"
      })
  void anOrdinaryQueryOfAClientsSeriesReadsTheStoredPoints(String sql) {
    String raw = sql.replaceFirst("(from \\S+)", "$1 raw");
    assertThat(cluster.values(sql)).doesNotStartWith("701").isEqualTo(cluster.values(raw));
  }

  @Test
  void theSuggestionIsOneLineAndKeepsTexts() {
    assertThat(
            cluster.values("select Temp\n  from root.a.*\n  where state != '\uD83D\uDD25  a;b' ;"))
        .endsWith(
            "Use: select Temp from root.a.* where state != '\uD83D\uDD25  a;b' ALIGN BY DEVICE");
  }

  @Test
  void aLongStatementIsCheckedToo() {
    assertThat(cluster.values("select Temp from root.a.* where Temp > 100" + " ".repeat(30_000)))
        .startsWith("701: Temp in WHERE matches several series")
        .endsWith("add ALIGN BY DEVICE or HOLD.");
  }
}
