package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import io.sluice.common.value.CounterModel;
import io.sluice.storage.read.AgingRegion.Series;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.rollup.BucketCoder;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.upkeep.NewRollup;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statistics of counters from real files and rollups equal those of {@link CounterModel}. */
class CounterRollupsTest {
  private static final int FILES = 6;
  private static final int FILE_POINTS = 505;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "INT32, 0, 10",
    "INT64, 36028797018963968, 40",
    "DOUBLE, 0, 40",
    "FLOAT, 0, 10",
    "BOOLEAN, 0, 10"
  })
  void rollupsEqualThePoints(TSDataType type, long offset, long width) throws Exception {
    var series = new Series("meter", "total", type);
    NavigableMap<Long, Object> points = new TreeMap<>();
    for (long reading :
        CounterModel.randomReadings(new Random(type.serialize()), FILES * FILE_POINTS)) {
      points.put(
          (long) points.size(),
          switch (type) {
            case INT32 -> (Object) (int) reading;
            case INT64 -> (Object) (reading == 0 ? 0 : reading + offset);
            case FLOAT -> (Object) ((float) reading / 4);
            case DOUBLE -> (Object) ((double) reading / 4);
            default -> (Object) (reading % 2 == 0);
          });
    }
    try (var region = new AgingRegion(directory, List.of(width), SealOptions.DEFAULT)) {
      var rollup = new NewRollup(region.rollups.widths(), 100);
      for (long file = 0; file < FILES; file++) {
        region.seal(
            file + 1,
            Map.of(
                series, points.subMap(file * FILE_POINTS, true, (file + 1) * FILE_POINTS, false)));
      }
      for (SealedFile file : region.view.files) {
        rollup.add(file);
      }
      check(region, series, points, StepRule.PLAIN);
      region.rollups.add(directory, rollup, List.of());
      region.restart();
      check(region, series, points, StepRule.PLAIN);
      assertThat(region.indexLookups()).as("files that the default rule reads").isZero();
      // With other rules, large values are steps, whose sums are rounded.
      for (double wrapsAt : offset == 0 ? new double[] {0, 256, 1_024} : new double[0]) {
        for (double tolerance : new double[] {StepRule.RELATIVE, 0, 2}) {
          check(region, series, points, new StepRule(0x1p63, wrapsAt, tolerance));
        }
      }
    }
  }

  private static void check(
      AgingRegion region, Series series, NavigableMap<Long, Object> points, StepRule rule)
      throws Exception {
    for (long length : List.of(40L, 200L)) {
      Map<Long, List<Object>> expected = new TreeMap<>();
      for (long start = 0; start < points.size(); start += length) {
        NavigableMap<Long, Object> pane = points.subMap(start, true, start + length, false);
        expected.put(
            start, Statistic.RUN.stream().map(one -> StatisticsModel.of(one, pane, rule)).toList());
      }
      assertThat(region.summarize(series, TimeRange.ALL, new Panes(0, length), Statistic.RUN, rule))
          .as("%s in panes of %d", rule, length)
          .containsExactlyEntriesOf(expected);
    }
  }

  /**
   * The buckets are 52000, 52003, 52007; 52007, 0, 52009; 0, 52009, 52010; a dip above 2^60; and
   * three zeros.
   */
  @Test
  void aSegmentOfVersion060ProvidesCountersOnlyWhereBothRulesAgree() {
    byte[] segment =
        HexFormat.of()
            .parseHex(
                "029c3c110008e59004efcac5818c1004480472c9b0472c9ef2023964e82396528ae08e59443b2ca808aa"
                    + "59437045f02cfffffffffff34d8078e1e27fd80000000000000148abf0");
    var decoder = new BucketCoder.Decoder(segment, Bucket.Detail.STEPS, /* outdated= */ true);
    List<Bucket.Steps> steps = Stream.generate(decoder::next).limit(5).map(Bucket::steps).toList();

    assertThat(steps)
        .map(Bucket.Steps::counter)
        .containsExactly(
            new Bucket.Counter(52_007, 52_007, Double.NaN, 52_000, 52_000),
            null,
            null,
            null,
            new Bucket.Counter(0, 0, Double.NaN, 0, 0));
    assertThat(steps).map(Bucket.Steps::area).startsWith(104_003.0, 52_007.0, 52_009.0);
    var sums = new BucketCoder.Decoder(segment, Bucket.Detail.SUM, /* outdated= */ true);
    assertThat(Stream.generate(sums::next).limit(3).map(Bucket::sum))
        .containsExactly(156_010L, 104_016L, 104_019L);
  }
}
