package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Booleans, step integrals and counters give the same results from statistics as from points. */
class StatisticsPlanTest {
  private static final List<String> CLAUSES =
      List.of(
          "",
          "where time >= 130 and time < 700",
          "group by ([100,900),70ms)",
          "group by ((100,900],40ms,10ms)",
          "group by ([100,900),20ms,90ms)",
          "group by ([0,1200),100ms), level=0",
          "group by ([50,900),200ms) align by device");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          true  | counter_increase(n), counter_increase(x)
          true  | counter_increase(n,'wrapsAt'='16','tolerance'='1'), time_integral(x,'method'='step','maxGap'='9ms')
          true  | time_integral(b), time_weighted_avg(b,'edges'='extend'), time_integral(cast(b as int32),'method'='step')
          true  | min_value(cast(b as int32)), max_value(cast(b as double)), avg(cast(b as int64)), sum(cast(b as float))
          true  | first_value(cast(b as int32)), last_value(b), extreme(cast(b as int32)), counter_increase(cast(b as int32))
          true  | counter_increase(n,'wrapsAt'='16'), avg(n), counter_increase(n), count(b)
          false | sum(cast(n as float))
          """)
  void resultsEqualThoseOfAClusterWithAnOlderNode(boolean usesStatistics, String columns)
      throws Exception {
    try (var cluster = new QueriedCluster()) {
      fill(cluster);
      for (String clause : CLAUSES) {
        String sql = "select " + columns + " from root.*.d " + clause;
        cluster.databases.features = new ClusterFeatures(5, List.of());
        String ofPoints = cluster.ask(sql);
        assertThat(cluster.ask("explain analyze " + sql)).as(sql).contains("Scanpoints");
        cluster.databases.features = ClusterFeatures.ALL;
        assertThat(cluster.ask(sql)).as(sql).isEqualTo(ofPoints);
        assertThat(cluster.ask("explain analyze " + sql).contains("Scanpoints"))
            .as(sql)
            .isNotEqualTo(usesStatistics);
      }
    }
  }

  private static void fill(QueriedCluster cluster) throws StatusException {
    var random = new Random(1);
    for (String device : List.of("root.a.d", "root.b.d")) {
      for (String series : List.of("n INT32", "x DOUBLE", "b BOOLEAN")) {
        cluster.execute("create timeseries " + device + "." + series);
      }
      for (int i = 0; i < 60; i++) {
        String insert = "insert into " + device + "(time,%s) values (%s,%s)";
        cluster.execute(insert.formatted("n", random.nextInt(1_000), random.nextInt(16)));
        cluster.execute(
            insert.formatted(
                "x", random.nextInt(1_000), i % 20 == 0 ? "NaN" : random.nextInt(16) + ".5"));
        cluster.execute(insert.formatted("b", random.nextInt(1_000), random.nextBoolean()));
      }
    }
  }
}
