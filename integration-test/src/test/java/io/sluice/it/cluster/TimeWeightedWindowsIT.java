package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Compares time-weighted aggregates over calendar days with a model, on real files and on the
 * regions of two DataNodes.
 */
@Tag("queries")
class TimeWeightedWindowsIT {
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
  private static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 15);
  private static final int DAYS = 30;
  private static final long MINUTE_MS = 60_000;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private final Random random = new Random(1);

  @Test
  void daysAreRightAcrossPagesFilesAndRegions() throws Exception {
    LocalCluster cluster = CLUSTERS.named("weighted").start(1, 2);
    try (Sql sql = Sql.at(cluster.dataNodes().get(0))) {
      NavigableMap<Long, Double> dense = new TreeMap<>();
      NavigableMap<Long, Double> sparse = new TreeMap<>();
      // The files overlap each other and the rows that stay in memory.
      for (int round = 0; round < 3; round++) {
        if (round > 0) {
          sql.run("FLUSH");
        }
        insert(sql, "root.a.d(time,s)", round == 0 ? 25_000 : 2_000, dense);
        insert(sql, "root.b.d(time,s) ALIGNED", 4, sparse);
        insert(sql, "root.b.d(time,other) ALIGNED", 2_000, new TreeMap<>());
      }
      long deletedFromMs = midnight(5) - 90 * MINUTE_MS;
      sql.run(
          "DELETE FROM root.a.d.s WHERE time >= " + deletedFromMs + " AND time < " + midnight(7));
      dense.subMap(deletedFromMs, midnight(7)).clear();

      for (String order : List.of("ASC", "DESC")) {
        // The range starts among the deleted rows.
        List<List<String>> rows =
            sql.table(
                    ("SELECT time_integral(s, 'method'='step', 'unit'='1m'), time_integral(s, 'unit'='1m'), time_weighted_avg(s) FROM root.a.d, root.b.d"
                            + " GROUP BY ([%d, %d), DAY, '%s') ORDER BY time %s")
                        .formatted(midnight(6), midnight(DAYS - 5), ZONE, order))
                .rows();
        assertThat(rows).hasSize(DAYS - 5 - 6);
        for (int i = 0; i < rows.size(); i++) {
          int day = 6 + (order.equals("ASC") ? i : rows.size() - 1 - i);
          List<String> row = rows.get(i);
          assertThat(row.get(0)).isEqualTo(Long.toString(midnight(day)));
          assertThat(row.subList(1, row.size()).stream().mapToDouble(Double::parseDouble).toArray())
              .as("day %d", day)
              .containsExactly(
                  new double[] {
                    minutes(dense, day, false).sum(), minutes(sparse, day, false).sum(),
                    minutes(dense, day, true).sum(), minutes(sparse, day, true).sum(),
                    minutes(dense, day, true).average().orElseThrow(),
                        minutes(sparse, day, true).average().orElseThrow()
                  },
                  within(1e-6));
        }
      }
    }
  }

  /** Writes points at random minutes, and one before and one after all of them. */
  private void insert(Sql sql, String target, int count, Map<Long, Double> model) throws Exception {
    Map<Long, Double> points = new TreeMap<>(Map.of(midnight(-1), 1.0, midnight(DAYS + 1), 2.0));
    random
        .ints(count, 0, DAYS * 24 * 60)
        .forEach(
            minute -> points.put(midnight(0) + minute * MINUTE_MS, (double) random.nextInt(100)));
    StringJoiner rows = new StringJoiner(",", "INSERT INTO " + target + " VALUES ", "");
    points.forEach((timeMs, value) -> rows.add("(" + timeMs + "," + value + ")"));
    sql.run(rows.toString());
    model.putAll(points);
  }

  /** The value of the curve in the middle of each minute of a day. */
  private static DoubleStream minutes(NavigableMap<Long, Double> points, int day, boolean linear) {
    return LongStream.iterate(
            midnight(day) + MINUTE_MS / 2,
            timeMs -> timeMs < midnight(day + 1),
            timeMs -> timeMs + MINUTE_MS)
        .mapToDouble(
            timeMs -> {
              Map.Entry<Long, Double> from = points.floorEntry(timeMs);
              Map.Entry<Long, Double> to = points.higherEntry(timeMs);
              double slope = (to.getValue() - from.getValue()) / (to.getKey() - from.getKey());
              return from.getValue() + (linear ? slope * (timeMs - from.getKey()) : 0);
            });
  }

  private static long midnight(int day) {
    return FIRST_DAY.plusDays(day).atStartOfDay(ZONE).toInstant().toEpochMilli();
  }
}
