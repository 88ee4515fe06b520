package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.StatementResult;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryNotesTest {
  private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void insert() throws StatusException {
    for (String statement :
        List.of(
            "insert into root.a.p1(time, Temp, volts, amps, state) values (0, 60, 400, 10, 'on'), (2000, 130, 400, 20, 'off')",
            "insert into root.a.p2(time, Temp, volts, amps, state) values (1, 70, 200, 1, 'on'), (2001, 80, 200, 2, 'on')",
            "insert into root.c.p(time, running, setpoint) values (0, true, 50), (8000, false, 80)",
            "insert into root.c.p(time, kw, kw@quality) values (1000, 1, 192), (2000, 3, 192), (3000, 5, 192), (9000, 0, 192)",
            "insert into root.g.p(time, running) values (0, true), (20000, false)",
            "insert into root.g(time, @online) values (2000, false), (20000, true)",
            "insert into root.f.p(time, running) values (now() - 2s + 1ms, true)")) {
      cluster.execute(statement);
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private String note(String sql) throws StatusException {
    var rows = (StatementResult.Rows) cluster.execute(sql);
    rows.blocks().close();
    return rows.note();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select avg(kw) from root.c.p where running and time < 9000; kw and running share only; 4.142857142857143
          select time_integral(kw * setpoint, 'method'='step') from root.c.p where time < 4000; kw and setpoint share only; 450.0
          select time_integral(case when running then kw else 0 end) from root.c.* where time < 9000 align by device; running and kw share only; root.c.p,29.0
          select time_integral(running) from root.c.p where running and time >= 0 and time < 30000; the condition is false; 8.0
          select p1.Temp + p2.Temp from root.a where time <= 1; root.a.p1.Temp and root.a.p2.Temp; null / 130.0
          select Temp from root.a.* where Temp > 100 align by time limit 5; matches 2 series; root.a.p1,130.0
          select Temp from root.a.* where Temp > 100; matches 2 series; root.a.p1,130.0
          select max_value(Temp) from root.a.* having max_value(Temp) > 100; in HAVING matches 2; root.a.p1,130.0
          select sum(volts * amps) from root.a.* group by level = 1; combines volts of each device with amps; root.a.p1,12000.0 / root.a.p2,600.0
          select max_value(volts * amps) from root.a.* group by ([0, 2000), 2s), level = 1; combines volts; 4000.0
          select count(Temp) from root.a.p1 where temp > 100; case-sensitive; 1
          select count(Temp) from root.a.* where temp > 100; case-sensitive. Temp in WHERE matches 2; root.a.p1,1 / root.a.p2,0
          select Temp - 30 as t from root.a.p1 where t * 2 > 100; name of a column; 100.0
          select Temp from root.a.p1 hold where state = off; matches no series; 130.0
          select max_value(Temp) from root.a.* order by 2 align by device; sorts by a constant; root.a.p2,80.0 / root.a.p1,130.0
          select amps, Temp as t from root.a.p1 order by 't' desc; sorts by a constant; 20.0,130.0 / 10.0,60.0
          select last_value(setpoint) from root.c.p group by ([4000, 10000), 2s) fill(previous); last point of root.c.p.setpoint; 50.0 / 50.0 / 80.0
          select kw, setpoint from root.c.p where time >= 3000 and time < 9000 fill(previous, 5s); first rows stay null; 5.0,50.0 / 5.0,null / null,80.0
          select kw, setpoint from root.c.p where time < 2000 order by time desc fill(previous); takes the later value; 1.0,50.0 / null,50.0
          select diff(kw) from root.c.p order by time desc limit 2; with the later one; root.c.p,-5.0 / root.c.p,2.0
          select kw from root.c.p where diff(kw) > 0 order by device, time desc align by device; with the later one; root.c.p,5.0 / root.c.p,3.0
          select time_integral(running) from root.g.p where time >= 0 and time < 30000; root.g.p.running is recorded as unknown; 2.0
          select time_integral(running) from root.f.p group by ([now() - 1h, now() + 1h), 2h); in the future; 2.0
          """)
  void theSuggestedStatementGivesTheRightAnswer(String sql, String problem, String answer)
      throws StatusException {
    String note = note(sql);
    assertThat(note).contains(problem, " Use: ");

    String suggested = note.substring(note.indexOf(" Use: ") + " Use: ".length());
    cluster.check(suggested, answer);
    assertThat(note(suggested)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          select sum(kw * setpoint) from root.c.p; Use time_integral(x)
          select Temp from root.a.p1 where nothing > 1; SHOW TIMESERIES root.a.p1.**
          select avg(Temp) as t from root.a.p1 where t > 1; HAVING
          select Temp from root.a.p1 where *s > 1; with OR
          select Temp from root.a.* where root.a.*.Temp > 1; wildcard into FROM
          select Temp from root.a.* where root.a.*.Temp > 1 align by device; wildcard into FROM
          select diff(kw) from root.c.p order by device, time desc limit 2 align by device; ascending order
          select kw from root.c.p order by null; with AS
          select avg(kw) from root.c.p group by ([4000, 10000), 2s) fill(linear); Start the range at 1970-01-01T00:00:03
          """)
  void givesAdviceIfNoStatementFits(String sql, String advice) throws StatusException {
    assertThat(note(sql)).contains(advice).doesNotContain("Use: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select * from root.**",
        "select kw, setpoint from root.c.p",
        "select avg(kw) / avg(setpoint), median(kw) - median(setpoint) from root.c.p",
        "select avg(kw) from root.c.p where kw@quality = 192",
        "select kw, setpoint from root.c.p where kw > 1 or setpoint > 1",
        "select kw from root.c.p where setpoint is null",
        "select case when kw is null then setpoint else kw end from root.c.p",
        "select avg(kw) from root.c.p where setpoint is null or setpoint = 0",
        "select kw + case when setpoint is null then 0 else setpoint end from root.c.p",
        "select count(kw), time_weighted_avg(kw) from root.c.p group by ([4000, 10000), 2s) fill(previous)",
        "select max_value(kw) from root.c.p group by ([4000, 10000), 2s) having count(kw) > 0 fill(previous)",
        "select kw from root.c.p order by time desc fill(previous)",
        "select time_integral(running) from root.g.p where time < 1000 or time >= 20000 and time < 30000",
        "select count_time(*) from root.c.p",
        "select volts * amps from root.a.p1 where Temp > 1",
        "select volts * amps from root.a.* where Temp > 1 align by device",
        "select ** from root.a where Temp > 1 align by device",
        "select volts * amps from root.a.* hold where Temp > 1",
        "select sum(volts) / count(amps) from root.a.* group by level = 1",
        "select Temp * 1.8 from root.a.* where time > 0",
        "select Temp from root.a.p1 order by Temp desc",
        "select kw, setpoint from root.c.p fill(previous)",
        "select kw, setpoint from root.c.p where time >= 0 fill(previous)",
        "select kw, setpoint from root.c.p where time >= 3000 fill(previous, 1s)",
        "select last_value(kw) from root.c.p group by ([2000, 10000), 1s) order by time desc fill(previous)",
        "select diff(avg(kw)) from root.c.p group by ([0, 10000), 1s) order by time desc",
        "select time_integral(kw, 'method'='step') from root.c.p where time < now()",
        "select time_integral(kw) from root.c.p where time < now() + 1d",
        "select time_integral(running) from root.g.p where time >= 20000 and time < 30000",
        "select time_integral(running, 'maxGap'='1s') from root.g.p",
        "select nothing from root.a.p1 where nothing > 1"
      })
  void anOrdinaryQueryGetsNoNote(String sql) throws StatusException {
    assertThat(note(sql)).isEmpty();
  }

  @Test
  void theSuggestionIsOneLineAndKeepsTexts() throws StatusException {
    assertThat(note("select Temp\n  from root.a.*\n  where state != '\uD83D\uDD25  a;b' ;"))
        .endsWith(
            "Use: select Temp from root.a.* where state != '\uD83D\uDD25  a;b' ALIGN BY DEVICE");
  }
}
