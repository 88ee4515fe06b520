package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.CounterModel;
import io.sluice.storage.read.series.StepRule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every way to compute {@code counter_increase} gives the same results. Readings are 10 ms apart.
 */
class CounterIncreaseTest {
  private static final List<String> CLAUSES = List.of("", "raw", "hold");

  /** At level 6, a cluster has nodes whose statistics follow another rule, so it reads points. */
  private static final List<ClusterFeatures> FEATURES =
      List.of(ClusterFeatures.ALL, new ClusterFeatures(6, List.of()));

  private final QueriedCluster cluster = new QueriedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private void insert(String name, String type, List<?> values) throws StatusException {
    cluster.execute("create timeseries root.a.d.%s %s".formatted(name, type));
    for (int i = 0; i < values.size(); i++) {
      cluster.execute(
          "insert into root.a.d(time, %s) values (%d, %s)".formatted(name, 10 * i, values.get(i)));
    }
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }

  /** Returns the results, with 0 for null. */
  @SuppressWarnings("AnnotateFormatMethod")
  private List<Double> results(String format, Object... arguments) throws StatusException {
    return cluster.rows(String.format(format, arguments)).stream()
        .map(row -> row.getLast() == null ? 0 : (Double) row.getLast() + 0.0)
        .toList();
  }

  /** Checks windows of several lengths, together and each in a query of its own. */
  private void check(String select, double[] steps, int... lengths) throws StatusException {
    for (int length : lengths) {
      List<Double> expected = new ArrayList<>();
      List<Double> separate = new ArrayList<>();
      for (int first = 0; first < steps.length; first += length) {
        int end = Math.min(steps.length, first + length);
        expected.add(Arrays.stream(steps, first, end).sum() + 0.0);
        separate.addAll(results("%s time >= %d and time < %d", select, 10 * first, 10 * end));
      }
      assertThat(separate).as("%s in ranges of %d", select, length).isEqualTo(expected);
      assertThat(
              results(
                  "%s time >= 0 group by ([0, %d), %dms)", select, 10 * steps.length, 10 * length))
          .as("%s in windows of %d", select, length)
          .isEqualTo(expected);
    }
  }

  private static double[] numbers(String text) {
    return words(text).stream().mapToDouble(Double::parseDouble).toArray();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      DOUBLE  |  | 52000 52003 52002.99 52003 52007             | 0 3 0 0 4
      DOUBLE  |  | 52000 52003 52002.99 52002.99 52002.99 52007 | 0 3 0 0 0 4
      DOUBLE  |  | 52000 52003 52002.5 52002.75 52003 52007     | 0 3 0 -0.25 0.25 4
      DOUBLE  |  | 52000 52003 52002.99                         | 0 3 0
      DOUBLE  |  | 52000 52003 0 52003 52007                    | 0 3 0 0 4
      FLOAT   |  | 52000 52003 0 0 NaN 0 52004 0 52007          | 0 3 0 0 0 0 1 0 3
      INT32   |  | 52000 52003 -9999 52007 0                    | 0 3 0 4 0
      DOUBLE  |  | 52.5 0 52.75                                 | 0 0 0.25
      DOUBLE  |  | 0 0 52000 52000 52003 52007                  | 0 0 0 0 3 4
      INT32   |  | 500 501 65535 502 504                        | 0 1 0 1 2
      DOUBLE  |  | 500.5 501 1e9 1e9 NaN 1e9 501 503            | 0 0.5 0 0 0 0 0 2
      INT32   |  | 52000 52001 26000 52002                      | 0 1 0 1
      INT32   |  | 52000 52001 46000 46000 52002 17 52004       | 0 1 0 0 1 0 2
      INT32   |  | 500 9000 501 9000 502 503                    | 0 0 0 0 2 1
      INT32   |  | 52000 200 52001 201 202                      | 0 0 0 201 1
      INT32   |  | 500 501 65535 65536                          | 0 1 65034 1
      INT32   |  | 120 240 120 240 120                          | 0 120 120 120 120
      INT32   |  | 110 220 100 210 105 215                      | 0 110 100 110 105 110
      INT32   |  | 52000 52001 65535 52001 52002                | 0 1 0 0 1
      INT32   |  | 150 80 160 240 80 160                        | 0 80 80 80 80 80
      INT32   | ,'wrapsAt'='65536' | 500 501 65535 502          | 0 1 0 1
      INT32   | ,'tolerance'='0'   | 500 1000 500 1000          | 0 500 500 500
      INT32   |  | 0 1000 2000                                  | 0 1000 1000
      INT32   |  | 52000 52003 0 0 1 4                          | 0 3 0 0 1 3
      INT32   |  | 52000 52003 2 4                              | 0 3 2 2
      INT32   |  | 0 1 2 3 0 1 2 3                              | 0 1 1 1 0 1 1 1
      DOUBLE  |  | 5 0 6 0 6 3                                  | 0 0 6 0 6 3
      DOUBLE  |  | 0.25 0 0.25                                  | 0 0 0.25
      BOOLEAN |  | true false true true false true              | 0 0 1 0 0 1
      INT64   |  | 9007199254740993 9007199254740994 9007199254740993 0 9007199254740995 9007199254740996 | 0 1 0 -1 2 1
      INT64   | ,'wrapsAt'='9223372036854775808' | 9223372036854775805 9223372036854775807 1 2 | 0 2 2 1
      INT64   | ,'wrapsAt'='18446744073709551616' | 9223372036854775806 -9223372036854775807 | 0 3
      INT32   | ,'wrapsAt'='65536' | 65530 65535 0 4 30000 60000 100 | 0 5 1 4 29996 30000 5636
      INT32   | ,'wrapsAt'='65536' | 20000 0 20001 20000 20002  | 0 0 1 0 1
      DOUBLE  | ,'tolerance'='0.5' | 500 499.5 501 0 502 490    | 0 -0.5 1.5 0 1 490
      INT32   | ,'tolerance'='0'   | 0 500 501 0 600 599        | 0 500 1 0 600 599
      """)
  void eachReadingHasItsStep(String type, String attributes, String readings, String steps)
      throws StatusException {
    insert("v", type, words(readings));
    for (ClusterFeatures features : FEATURES) {
      cluster.databases.features = features;
      for (String clause : CLAUSES) {
        check(
            "select counter_increase(v%s) from root.a.d %s where"
                .formatted(attributes == null ? "" : attributes, clause),
            numbers(steps),
            1,
            2,
            3,
            100);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      v > 0                | 50 53 0 53 57          | 192 192 64 192 192    | 0 3 0 0 4
      v < 60000            | 500 503 99999 504 507  | 192 192 192 192 192   | 0 3 0 1 3
      v@quality = 192      | 500 503 17 505 506 507 | 192 192 64 64 192 192 | 0 3 0 0 3 1
      ok = 192             | 500 503 17 18 504 507  | 192 192 64 64 192 192 | 0 3 0 0 1 3
      ok = 192             | 500 503 99999 504 507  | 192 192 64 192 192    | 0 3 0 1 3
      v > 0                | 500 503 99999 0 504    | 192 192 192 192 192   | 0 3 0 0 1
      ok = 192             | 500 503 99999 504 507  | 192 192 192 192 192   | 0 3 0 1 3
      """)
  void aRejectedReadingDoesNotCount(String condition, String readings, String flags, String steps)
      throws StatusException {
    insert("v", "DOUBLE", words(readings));
    insert(condition.startsWith("ok") ? "ok" : "v@quality", "INT32", words(flags));
    for (String clause : CLAUSES) {
      check(
          "select counter_increase(v) from root.a.d %s where %s and".formatted(clause, condition),
          numbers(steps),
          1,
          2,
          100);
    }
  }

  @Test
  void aConditionOnOtherSeriesSelectsTheTimeInWhichAHeldCounterCounts() throws StatusException {
    insert("v", "DOUBLE", words("500 502 550 600 603 604 10 0 12 13"));
    insert("night", "BOOLEAN", words("true true false false true true false false true true"));

    check(
        "select counter_increase(v) from root.a.d hold where night and",
        numbers("0 2 0 0 3 1 0 0 2 1"),
        1,
        3,
        100);
    check(
        "select counter_increase(night) from root.a.d hold where night and",
        numbers("0 0 0 0 1 0 0 0 1 0"),
        1,
        100);
  }

  @Test
  void aFalseReadingAtTheStartOfTheSelectedTimeAddsNothingOfTheTimeBefore() throws StatusException {
    insert("v", "DOUBLE", words("500 502 550 600 99999 603 604"));
    insert("night", "BOOLEAN", words("true true false false true true true"));
    check(
        "select counter_increase(v) from root.a.d hold where night and",
        numbers("0 2 0 0 0 3 1"),
        1,
        2,
        100);
  }

  @Test
  void aZeroIsFalseAcrossAGap() throws StatusException {
    insert("v", "DOUBLE", words("52000 52003 0"));
    cluster.execute("insert into root.a(time, @online) values (25, false), (50, true)");
    cluster.execute("insert into root.a.d(time, v) values (50, 0), (60, 52007)");

    for (String clause : CLAUSES) {
      check(
          "select counter_increase(v) from root.a.d " + clause + " where",
          numbers("0 3 0 0 0 0 4"),
          1,
          2,
          100);
    }
  }

  @Test
  void anIdleCounterIsNotSearchedForItsPreviousValue() throws StatusException {
    insert("v", "DOUBLE", words("500 501 501 501 501 502"));
    String select =
        "explain analyze select counter_increase(v) from root.a.d hold where time >= 30 and time < ";

    assertThat(cluster.ask(select + 50)).contains("Scanstatistics").doesNotContain("Scanpoints");
    assertThat(cluster.ask(select + 60)).contains("Scanpoints");
    cluster.databases.features = FEATURES.getLast();
    assertThat(cluster.ask(select + 50)).doesNotContain("Scanstatistics");
    assertThat(cluster.ask(select.replace("hold", "raw") + 50)).doesNotContain("Scanstatistics");
  }

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("seeds", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomReadingsEqualTheModel(long seed) throws StatusException {
    var random = new Random(seed);
    boolean whole = seed % 2 == 0;
    List<BigDecimal> readings =
        CounterModel.randomReadings(random, 150).stream()
            .map(reading -> new BigDecimal(whole ? (double) reading : (double) reading / 4))
            .toList();
    insert("v", whole ? "INT64" : "DOUBLE", readings);
    var rule = new StepRule(0, seed % 3 == 0 ? 1_024 : 0, seed % 5 == 4 ? 2 : StepRule.RELATIVE);
    String call =
        "counter_increase(v, 'wrapsAt'='%s'%s)"
            .formatted(rule.wrapsAt(), rule.tolerance() < 0 ? "" : ", 'tolerance'='2'");
    double[] steps =
        new CounterModel(rule.wrapsAt(), rule.tolerance())
            .ofSeries(readings, /* defersDips= */ true);

    for (ClusterFeatures features : FEATURES) {
      cluster.databases.features = features;
      for (String clause : List.of("raw", "hold")) {
        String select = "select %s from root.a.d %s".formatted(call, clause);
        check(select + " where", steps, 2, 7, 1_000);
        for (int length : new int[] {2, 9}) {
          assertThat(
                  results(
                      "%s where time >= 30 group by ([0, 1500), %dms, 50ms)", select, 10 * length))
              .as("sliding windows of %s", select)
              .isEqualTo(
                  LongStream.range(0, 30)
                      .mapToObj(
                          i -> {
                            int end = (int) Math.min(150, 5 * i + length);
                            return Arrays.stream(
                                        steps, Math.min(end, (int) Math.max(3, 5 * i)), end)
                                    .sum()
                                + 0.0;
                          })
                      .toList());
        }
      }
    }
  }
}
