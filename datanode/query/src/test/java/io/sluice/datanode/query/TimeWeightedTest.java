package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares {@code time_integral} and {@code time_weighted_avg} with a model that adds up every
 * millisecond.
 */
class TimeWeightedTest {
  private static final int END_MS = 3_000;
  private static final int NO_GAP_LIMIT = 1_000_000;

  private final QueriedCluster cluster = new QueriedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private record Curve(boolean linear, boolean extend, int gapMsMax) {
    String attributes() {
      return "'method'='%s','edges'='%s'"
              .formatted(linear ? "linear" : "step", extend ? "extend" : "interpolate")
          + (gapMsMax == NO_GAP_LIMIT ? "" : ",'maxGap'='" + gapMsMax + "ms'");
    }

    /** The value in the middle of a millisecond; null where the curve is not defined. */
    Double at(NavigableMap<Integer, Integer> points, int timeMs) {
      Map.Entry<Integer, Integer> from = points.floorEntry(timeMs);
      Map.Entry<Integer, Integer> to = points.higherEntry(timeMs);
      if (from == null) {
        return extend && to != null && to.getKey() - timeMs <= gapMsMax
            ? Double.valueOf(to.getValue())
            : null;
      } else if (!linear || (extend && to == null)) {
        return timeMs - from.getKey() < gapMsMax ? Double.valueOf(from.getValue()) : null;
      } else if (to == null || to.getKey() - from.getKey() > gapMsMax) {
        return null;
      }
      return from.getValue()
          + (to.getValue() - from.getValue())
              * (timeMs + 0.5 - from.getKey())
              / (to.getKey() - from.getKey());
    }

    /** The integral and the average of some series together. */
    List<Double> over(
        List<NavigableMap<Integer, Integer>> series, int startMs, int endMs, boolean endIncluded) {
      DoubleSummaryStatistics values = new DoubleSummaryStatistics();
      for (NavigableMap<Integer, Integer> all : series) {
        NavigableMap<Integer, Integer> points =
            extend ? all.subMap(startMs, !endIncluded, endMs, endIncluded) : all;
        IntStream.range(startMs, endMs)
            .mapToObj(timeMs -> at(points, timeMs))
            .filter(Objects::nonNull)
            .forEach(values::accept);
      }
      return values.getCount() == 0
          ? Arrays.asList(null, null)
          : List.of(values.getSum() / 1_000, values.getAverage());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void resultsAreThoseOfTheModel(int seed) throws Exception {
    Random random = new Random(seed);
    // In different regions. The dense series fill several blocks, which the sparse one skips.
    List<NavigableMap<Integer, Integer>> series =
        List.of(
            insert("root.a.dense", 900, random),
            insert("root.b.medium", 120, random),
            insert("root.c.sparse", 5, random));
    for (int round = 0; round < 60; round++) {
      Curve curve =
          new Curve(
              random.nextBoolean(),
              random.nextInt(3) == 0,
              random.nextInt(3) == 0 ? random.nextInt(1, 60) : NO_GAP_LIMIT);
      int startMs = random.nextInt(-200, END_MS);
      int endMs = random.nextInt(startMs + 1, END_MS + 200);
      int kind = random.nextInt(3);
      boolean endIncluded = kind == 2;
      int lengthMs = kind == 0 ? endMs - startMs : random.nextInt(5, 300);
      int stepMs = kind == 0 || random.nextBoolean() ? lengthMs : random.nextInt(20, 300);
      boolean together = random.nextInt(4) == 0;
      // Overlapping windows that are cut at an included end have equal timestamps.
      boolean descending =
          (kind == 1 || (endIncluded && stepMs >= lengthMs)) && random.nextBoolean();

      List<Double> expected = new ArrayList<>();
      for (int fromMs = startMs; fromMs < endMs; fromMs += stepMs) {
        List<Double> row = new ArrayList<>();
        for (int function = 0; function < 2; function++) {
          for (var some : together ? List.of(series) : series.stream().map(List::of).toList()) {
            row.add(
                curve
                    .over(some, fromMs, Math.min(endMs, fromMs + lengthMs), endIncluded)
                    .get(function));
          }
        }
        expected.addAll(descending ? 0 : expected.size(), row);
      }

      String value = random.nextBoolean() ? "s" : "s+0";
      String rows =
          kind == 0
              ? "where time >= %d and time < %d".formatted(startMs, endMs)
                  + (together ? " group by level=0" : "")
              : (endIncluded ? "group by ((%d,%d],%dms,%dms)" : "group by ([%d,%d),%dms,%dms)")
                      .formatted(startMs, endMs, lengthMs, stepMs)
                  + (together ? ", level=0" : "");
      String sql =
          "select time_integral(%1$s,%2$s), time_weighted_avg(%1$s,%2$s) from root.a.dense, root.b.medium, root.c.sparse %3$s%4$s"
              .formatted(value, curve.attributes(), rows, descending ? " order by time desc" : "");
      String[] actual = cluster.values(sql).split(" / |,");
      assertThat(actual).as(sql).hasSameSizeAs(expected);
      for (int i = 0; i < actual.length; i++) {
        if (expected.get(i) == null) {
          assertThat(actual[i]).as("value %d of %s", i, sql).isEqualTo("null");
        } else {
          assertThat(actual[i]).as("value %d of %s", i, sql).isNotEqualTo("null");
          assertThat(Double.parseDouble(actual[i]))
              .as("value %d of %s", i, sql)
              .isCloseTo(expected.get(i), within(1e-9));
        }
      }
    }
  }

  private NavigableMap<Integer, Integer> insert(String device, int count, Random random)
      throws StatusException {
    NavigableMap<Integer, Integer> points = new TreeMap<>();
    random.ints(count, 0, END_MS).forEach(timeMs -> points.put(timeMs, random.nextInt(-50, 100)));
    cluster.execute(
        "create timeseries "
            + device
            + ".s "
            + List.of("INT32", "INT64", "FLOAT", "DOUBLE").get(random.nextInt(4)));
    StringJoiner rows = new StringJoiner(",", "insert into " + device + "(time,s) values", "");
    points.forEach((timeMs, value) -> rows.add("(" + timeMs + "," + value + ")"));
    cluster.execute(rows.toString());
    return points;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
      time_integral(s), time_integral(s,'method'='step') from root.a.d | 13.0,12.0
      time_integral(s,'method'='step') from root.a.d where time >= 1000 | 10.0
      time_integral(s,'unit'='2s'), time_weighted_avg(s) from root.a.d | 6.5,3.25
      time_weighted_avg(ok), time_weighted_avg(s > 3) from root.a.d | 0.75,0.25
      time_weighted_avg(s) from root.a.d raw where ok and time >= 1000 and time < 2000 | 2.0
      time_weighted_avg(s) from root.a.d where time >= 3500 group by ([2000,4000),1s) | null / 3.5
      time_weighted_avg(s) from root.a.d where time < 0 | null
      time_integral(s) from root.a.d group by count(s, 2) | 2.0 / 4.0
      time_integral(s) from root.a.d where time >= 0 and time < 1500 or time >= 2500 and time < 4000 | 8.0
      time_integral(s,'method'='step') from root.a.d where time not between 500 and 2499 group by ([0,4000),2s) | 1.0 / 3.0
      time_integral(s) from root.a.d where time not between 1500 and 2499 group by ([0,4000),3s,2s) | 4.0 / 4.0
      time_integral(s) from root.a.d where s < 5 or time < 500 | 9.0
      time_integral(s) from root.a.d where not (time > 500 and s > 5) | 9.0
      time_integral(s) from root.a.d raw where time < 1500 and ok or time >= 2500 and ok | 7.0
      time_integral(s) from root.a.d raw where ok and (time < 1500 or time >= 2500) | 7.0
      time_integral(s) from root.a.d where time != 2000 | 9.0
      time_weighted_avg(s) from root.a.d where time >= 100 and time < 200 or time >= 1450 and time < 1550 | 3.0
      counter_increase(s,'tolerance'='9') from root.a.d where time < 1500 or time >= 2500 | -2.0
      time_integral(s) from root.a.d where time % 2000 < 1000 | 701: time_integral cannot tell which periods
      time_integral(s) from root.a.d align by device | root.a.d,13.0
      time_integral(s,'method'='step','unit'='1h') from root.a.d group by ([2026-03-28T23:00:00,2026-03-30T22:00:00),day,'Europe/Berlin') | 92.0 / 96.0
      time_integral(diff(s),'edges'='extend') from root.a.d | 1.0
      time_integral(diff(s)) from root.a.d | 701: time_integral requires 'edges'='extend'
      time_integral(s) from root.a.d where diff(s) > 0 | 701: time_integral requires 'edges'='extend'
      time_integral(s,'method'='cubic') from root.a.d | 701: time_integral takes 'linear' or 'step' as 'method', not cubic
      time_integral(s,'unit'='1mo') from root.a.d | 701: time_integral takes a duration of fixed length
      time_integral(s,'maxGap'='10') from root.a.d | 701: time_integral takes a duration of fixed length
      time_weighted_avg(s,'unit'='1h') from root.a.d | 701: time_weighted_avg has no attribute 'unit'
      time_weighted_avg(cast(s as text)) from root.a.d | 701: time_weighted_avg takes numbers, not TEXT
      """)
  void examples(String query, String expected) throws Exception {
    cluster.execute(
        "insert into root.a.d(time,s,ok) values(0,2,true),(1000,2,true),(2000,6,false),(3000,2,true),(4000,4,true)");
    cluster.check("select " + query, expected);
  }
}
