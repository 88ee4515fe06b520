package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.memory.Reservation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.read.AgingRegion.Series;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.upkeep.NewRollup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Rollups keep every bit of values and timestamps. */
class ExtremeRollupsTest {
  @TempDir Path directory;

  static Stream<Arguments> values() {
    return Stream.of(
        Arguments.of(
            TSDataType.DOUBLE,
            List.of(
                0.1, 21.37, -0.0, 0.0, 1e300, Double.MIN_VALUE, Math.PI, -7.000001, Double.NaN)),
        Arguments.of(
            TSDataType.FLOAT,
            List.of(0.1f, -0.0f, 0.0f, Float.MAX_VALUE, -Float.MIN_VALUE, Float.NaN)),
        Arguments.of(
            TSDataType.INT64, List.of(Long.MAX_VALUE, Long.MIN_VALUE, -1L, (1L << 53) + 1)),
        Arguments.of(TSDataType.INT32, List.of(Integer.MAX_VALUE, Integer.MIN_VALUE, 0)));
  }

  @ParameterizedTest
  @MethodSource("values")
  void bucketsEqualThePoints(TSDataType type, List<Object> values) throws Exception {
    var random = new Random(1);
    var series = new Series("d", "s", type);
    NavigableMap<Long, Object> points = new TreeMap<>();
    LongStream.concat(
            LongStream.of(Long.MIN_VALUE, Long.MAX_VALUE), random.longs(500, -1_000, 1_000))
        .forEach(time -> points.put(time, values.get(random.nextInt(values.size()))));
    List<Statistic> statistics =
        Stream.of(Statistic.values()).filter(one -> one != Statistic.INCREASE).toList();
    var panes = new Panes(0, 10);
    try (var region = new AgingRegion(directory, List.of(10L), SealOptions.DEFAULT)) {
      region.seal(1, Map.of(series, points));
      Map<Long, List<Object>> raw =
          region.summarize(series, TimeRange.ALL, panes, statistics, StepRule.PLAIN);
      var rollup = new NewRollup(region.rollups.widths(), 100);
      rollup.add(region.view.files.get(0));
      region.rollups.add(directory, rollup, List.of());

      assertThat(
              region
                  .rollups
                  .of(region.view, series.key())
                  .bucketsOf(region.view.files.get(0), Bucket.Detail.STEPS))
          .isPresent();
      assertThat(region.summarize(series, TimeRange.ALL, panes, statistics, StepRule.PLAIN))
          .isEqualTo(raw);
    }
  }

  @Test
  void aQueryReservesTheSegmentsThatItReads() throws Exception {
    var random = new Random(1);
    var series = new Series("d", "s", TSDataType.DOUBLE);
    NavigableMap<Long, Object> points = new TreeMap<>();
    LongStream.range(0, 100_000).forEach(time -> points.put(time, random.nextDouble()));
    var account = new CountingAccount(Long.MAX_VALUE);
    try (var region = new AgingRegion(directory, List.of(10L), SealOptions.DEFAULT)) {
      region.seal(1, Map.of(series, points));
      var rollup = new NewRollup(region.rollups.widths(), 100);
      rollup.add(region.view.files.get(0));
      region.rollups.add(directory, rollup, List.of());
      var times = new TimeRange(0, 99_999);
      var panes = new Panes(0, 50_000);

      Reservation.of(account)
          .run(
              () -> region.summarize(series, times, panes, List.of(Statistic.SUM), StepRule.PLAIN));

      long bytes = region.rollups.lengthBytes();
      assertThat(account.peakBytes).isBetween(bytes - 10_000, bytes + 10_000);
    }
  }
}
