package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.read.AgingRegion.Series;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.MergedRollups;
import io.sluice.storage.rollup.Rollup;
import io.sluice.storage.rollup.RollupSet;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileDialect;
import io.sluice.storage.upkeep.NewRollup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Neither rollups nor cached searches change an answer while files, deletions and rollups change.
 */
class RollupHistoryTest {
  private static final List<Series> SERIES =
      Stream.of("aligned", "plain")
          .flatMap(
              device ->
                  Stream.of(
                          TSDataType.BOOLEAN,
                          TSDataType.INT32,
                          TSDataType.INT64,
                          TSDataType.FLOAT,
                          TSDataType.DOUBLE,
                          TSDataType.TEXT)
                      .map(type -> new Series(device, type.name(), type)))
          .toList();
  private static final List<StepRule> RULES =
      List.of(
          StepRule.PLAIN,
          new StepRule(3, 0, 0),
          new StepRule(0x1p63, 16, 0),
          new StepRule(50, 16, 2));

  @TempDir Path directory;
  private Random random;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("seeds", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void answersEqualThoseOfThePoints(long seed) throws Exception {
    random = new Random(seed);
    try (var region =
        new AgingRegion(
            directory,
            List.of(10L, 40L),
            seed % 2 == 0 ? SealOptions.DEFAULT : MergingRegionReaderTest.TINY)) {
      for (int index = 1; index <= 80; index++) {
        changePoints(region, index);
        changeRollups(region);
        for (Series series : SERIES) {
          checkPanes(region, series);
          checkRows(region, List.of(series), 1);
        }
        checkRows(region, SERIES.stream().filter(any -> random.nextInt(3) == 0).toList(), 100);
      }
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private TimeRange anyTimes() {
    long first = random.nextInt(2_000) - 300L;
    return any(
        List.of(
            TimeRange.ALL,
            TimeRange.before(first),
            TimeRange.after(first),
            new TimeRange(first, first + random.nextInt(300))));
  }

  private void changePoints(AgingRegion region, int index) throws IOException {
    long earlier = random.nextInt(index) + 1L;
    region.dialect = any(List.of(TsFileDialect.SLUICE, TsFileDialect.COMPACT));
    switch (random.nextInt(10)) {
      case 0 -> region.remove(earlier);
      case 1 -> region.seal(earlier, points(earlier));
      case 2 -> region.seal(index, points(earlier));
      case 3 -> region.keepInMemory(any(List.of(earlier, Long.MAX_VALUE)), points(earlier));
      case 4, 5 -> region.delete(any(SERIES), anyTimes(), index);
      default -> region.seal(index, index % 16 < 2 ? rows(index) : points(index));
    }
  }

  private Map<Series, NavigableMap<Long, Object>> points(long age) {
    Map<Series, NavigableMap<Long, Object>> points = new HashMap<>();
    for (int i = 0; i < 4; i++) {
      Series series = any(SERIES);
      long time = 20 * age - 200;
      int counter = random.nextInt(16);
      for (int left = random.nextInt(40); left >= 0; left--) {
        time += 1 + random.nextInt(4);
        counter = (counter + (random.nextInt(6) == 0 ? random.nextInt(16) : 1)) % 16;
        points
            .computeIfAbsent(series, first -> new TreeMap<>())
            .put(time, value(series.type(), counter - 2));
      }
    }
    return points;
  }

  /** Returns enough common timestamps for a compact file to share them. */
  private Map<Series, NavigableMap<Long, Object>> rows(long age) {
    Map<Series, NavigableMap<Long, Object>> points = new HashMap<>();
    long time = 20 * age - 400;
    for (int row = 0; row < 200; row++) {
      time += 1 + random.nextInt(4);
      for (Series series : SERIES) {
        if (series.key().device().endsWith("plain") && random.nextInt(50) > 0) {
          points
              .computeIfAbsent(series, first -> new TreeMap<>())
              .put(time, value(series.type(), row % 16 - 2));
        }
      }
    }
    return points;
  }

  /** All sums of these values are exact, in any order. */
  private Object value(TSDataType type, int number) {
    double fraction =
        random.nextInt(40) == 0
            ? any(List.of(Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY))
            : number + 0.25;
    return switch (type) {
      case BOOLEAN -> number > 5;
      case INT32 -> number;
      case INT64 -> (long) number;
      case FLOAT -> (float) fraction;
      case DOUBLE -> fraction;
      default -> new Binary("text" + number, StandardCharsets.UTF_8);
    };
  }

  private void changeRollups(AgingRegion region) throws IOException, StatusException {
    RollupSet set = region.rollups.of(directory);
    int event = random.nextInt(24);
    if (event == 0) {
      region.restart();
    } else if (event == 1 && !set.all().isEmpty()) {
      Path file = any(set.all()).path();
      byte[] bytes = Files.readAllBytes(file);
      bytes[random.nextInt(bytes.length)] ^= 4;
      Files.write(
          file,
          random.nextBoolean() ? bytes : Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length)));
    } else if (event < 5) {
      List<SealedFile> inputs =
          region.view.files.stream().filter(file -> set.placeOf(file) != null).toList();
      try {
        region.rollups.add(
            directory,
            new MergedRollups(set, inputs),
            random.nextBoolean() ? set.all() : List.of());
      } catch (IOException e) {
        assertThat(set.all()).anyMatch(Rollup::isDamaged);
      }
    } else if (event < 14) {
      var rollup = new NewRollup(region.rollups.widths(), any(List.of(0.3, 10.0)));
      for (SealedFile file : region.view.files) {
        if (set.placeOf(file) == null) {
          rollup.add(file);
        }
      }
      if (rollup.fit()) {
        region.rollups.add(directory, rollup, List.of());
      }
    }
  }

  private void checkRows(AgingRegion region, List<Series> series, int limit)
      throws StatusException {
    TimeRange times = anyTimes();
    boolean descending = random.nextInt(4) > 0;
    List<NavigableMap<Long, Object>> columns =
        series.stream().map(one -> region.visible(one, times)).toList();
    List<List<Object>> expected =
        columns.stream()
            .flatMap(column -> column.keySet().stream())
            .distinct()
            .sorted(Comparator.comparingLong(time -> descending ? -time : time))
            .limit(limit)
            .map(
                time ->
                    Stream.concat(Stream.of(time), columns.stream().map(column -> column.get(time)))
                        .toList())
            .toList();
    assertThat(region.scan(series, times, descending, limit))
        .as("%s in %s", series, times)
        .isEqualTo(expected);
  }

  private void checkPanes(AgingRegion region, Series series) throws StatusException {
    TimeRange times = anyTimes();
    var panes = new Panes(any(List.of(0, 0, 7)), any(List.of(0, 10, 25, 40, 120)));
    StepRule rule = any(RULES);
    List<Statistic> statistics =
        Stream.of(Statistic.values())
            .limit(random.nextBoolean() ? 8 : 99)
            // The nodes that request INCREASE always send a tolerance.
            .filter(one -> one != Statistic.INCREASE || rule.tolerance() >= 0)
            .filter(
                one -> one == Statistic.COUNT || (one.known(series.type()) && random.nextBoolean()))
            .toList();
    NavigableMap<Long, Object> visible = region.visible(series, times);
    Map<Long, List<Object>> expected = new TreeMap<>();
    for (long time : visible.keySet()) {
      expected.computeIfAbsent(
          panes.firstMs(time),
          start ->
              statistics.stream()
                  .map(
                      one ->
                          StatisticsModel.of(
                              one, visible.subMap(start, true, panes.lastMs(time), true), rule))
                  .toList());
    }
    assertThat(region.summarize(series, times, panes, statistics, rule))
        .as("%s of %s in %s, %s, %s", statistics, series, times, panes, rule)
        .isEqualTo(expected);
  }
}
