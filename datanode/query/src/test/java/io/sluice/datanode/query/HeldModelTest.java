package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("queries")
class HeldModelTest {
  private static final long HOUR_MS = 3_600_000;

  private final QueriedCluster cluster = new QueriedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("held.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void agreesWithTheModel(long seed) throws Exception {
    var history = new HeldHistory(seed);
    for (int round = 0; round < 3; round++) {
      for (String statement : history.advance()) {
        cluster.execute(statement);
      }
      var model = new HeldModel(history, 10 * seed + round, cluster::rows);
      for (int i = 0; i < 3; i++) {
        model.check();
      }
    }
  }

  /** The model's range is too short for the hours and days into which long windows are divided. */
  @ParameterizedTest
  @MethodSource("seeds")
  void statisticsAgreeWithPointsOverMonths(long seed) throws StatusException {
    long scale = seed % 2 == 0 ? HOUR_MS : HOUR_MS / 10;
    Pattern time = Pattern.compile("(?<=\\(|= )\\d+");
    for (String statement : new HeldHistory(seed).advance()) {
      cluster.execute(
          time.matcher(statement)
              .replaceAll(found -> Long.toString(Long.parseLong(found.group()) * scale)));
    }
    String select =
        "SELECT round(avg(x), 6), round(time_integral(running, 'unit'='1h'), 6), coverage(x), min_value(y), last_value(x), count(x), counter_increase(running), max_time(y) FROM root.*.plc.* HOLD WHERE time >= 7 AND time < "
            + HeldHistory.END * scale;
    for (String groups :
        List.of(
            "",
            "GROUP BY (7d)",
            "GROUP BY (DAY, 'Asia/Kathmandu')",
            "GROUP BY (SHIFT('06:00', '22:00'), 'Europe/Rome')")) {
      assertThat(cluster.rows(select + " " + groups))
          .as(groups)
          .isEqualTo(cluster.rows(select + " AND time != -1 " + groups));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void adjacentWindowsAddUpToTheirWhole(long seed) throws StatusException {
    for (String statement : new HeldHistory(seed).advance()) {
      cluster.execute(statement);
    }
    for (String aggregate :
        List.of(
            "time_integral(x * y)", "counter_increase(y)", "time_duration(state)", "count(x)")) {
      String select =
          "SELECT " + aggregate + " FROM root.s0.plc.p1 HOLD WHERE time >= 100 AND time < 2900";
      assertThat(total(select + " GROUP BY (2ms)"))
          .as(aggregate)
          .isCloseTo(total(select), Offset.offset(1e-6));
    }
  }

  private double total(String sql) throws StatusException {
    return cluster.rows(sql).stream()
        .map(row -> row.get(row.size() - 1))
        .mapToDouble(value -> value == null ? 0 : ((Number) value).doubleValue())
        .sum();
  }
}
