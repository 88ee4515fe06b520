package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An aggregate over time has the same result whichever other series a query selects. */
class IndependentAggregatesTest {
  private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void insert() throws StatusException {
    cluster.execute("insert into root.p.a(time, kw) values (0, 20.0), (2000, 30.0), (8000, 0.0)");
    cluster.execute("insert into root.p.a(time, volts) values (0, 400.0), (4000, 400.0)");
    cluster.execute("insert into root.p.b(time, kw) values (1000, 5.0), (3000, 5.0), (9000, 0.0)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "time_integral(CASE WHEN a.kw > 1 THEN 1 ELSE 0 END, 'method'='step'); 8.0",
        "time_integral(CASE WHEN a.kw > 1 THEN 1 ELSE 0 END); 5.0",
        "time_weighted_avg(a.kw IS NOT NULL); 1.0",
        "counter_increase(CASE WHEN a.kw > 1 THEN a.kw ELSE 0 END); 10.0",
        "time_integral(diff(a.kw, 'ignoreNull'='false'), 'edges'='extend', 'method'='step'); 20.0"
      })
  void ignoresTheRowsOfOtherSeries(String aggregate, String right) {
    for (String neighbor :
        List.of("", "var_pop(b.kw), ", "var_pop(a.volts), ", "count(top_k(b.kw, 'k'='3')), ")) {
      for (String range :
          List.of("where time >= 0 and time < 10000", "group by ([0, 10000), 10s)")) {
        String sql = "select %s%s from root.p %s".formatted(neighbor, aggregate, range);
        assertThat(cluster.values(sql).replaceAll(".*,", "")).as(sql).isEqualTo(right);
      }
    }
  }

  @Test
  void aTotalIsTheSumOfItsSeries() {
    cluster.check(
        "select time_integral(CASE WHEN kw > 1 THEN 1 ELSE 0 END, 'method'='step') from root.p.* group by level = 1",
        "16.0");
  }

  @Test
  void keepsTheRowsOfTheCondition() {
    cluster.check(
        "select time_integral(a.kw IS NULL), var_pop(b.kw) from root.p where a.volts > 0 and time < 5000",
        "1.0,null");
  }
}
