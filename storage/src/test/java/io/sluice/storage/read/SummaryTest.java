package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Summaries of random regions against the points that the model has. */
@Tag("storage")
class SummaryTest {
  @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.range(0, 150);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyPaneIsWhatItsPointsAre(long seed) throws Exception {
    Random random = new Random(seed);
    SealOptions options = random.nextBoolean() ? SealOptions.DEFAULT : MergingRegionReaderTest.TINY;
    RandomRegion region = new RandomRegion(random, options, folder);
    try (SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      MergingRegionReader reader = new MergingRegionReader(files, ReadOptions.DEFAULT);
      for (int i = 0; i < 6; i++) {
        SummaryScan request = request(random, region);
        assertThat(answer(reader, region, request))
            .as("%s", request)
            .isEqualTo(expected(region, request));
      }
    }
  }

  private static SummaryScan request(Random random, RandomRegion region) {
    List<Statistic> statistics =
        switch (random.nextInt(6)) {
          case 0 -> List.of(Statistic.GREATEST, Statistic.COUNT, Statistic.LEAST, Statistic.LAST);
          case 1 -> List.of(Statistic.COUNT, Statistic.FIRST, Statistic.LAST);
          case 2 -> List.of(Statistic.LAST_MS, Statistic.LAST);
          case 3 -> List.of(Statistic.FIRST, Statistic.FIRST_MS);
          case 4 -> List.of(Statistic.COUNT);
          default -> List.of(Statistic.LAST_MS, Statistic.COUNT, Statistic.FIRST_MS);
        };
    List<SeriesInfo> series = new ArrayList<>(region.devices.series());
    List<TSDataType> types = series.stream().map(info -> info.spec().type()).toList();
    TimeRange times = TimeRange.ALL;
    if (random.nextBoolean()) {
      long first = RandomRegion.BASE - 20 + random.nextInt(2 * RandomRegion.SPAN);
      times = new TimeRange(first, first + random.nextInt(RandomRegion.SPAN));
    }
    ScanRequest scan =
        new ScanRequest(
            series.stream().map(SeriesInfo::key).toList(), types, times, false, random.nextInt(4));
    Panes panes =
        random.nextInt(3) == 0 ? Panes.ONE : new Panes(random.nextInt(50), 1 + random.nextInt(90));
    // The pages of a query with very many series overwrite each other instead of being cached.
    return new SummaryScan(
        scan, panes, statistics, StepRule.PLAIN, random.nextBoolean() ? 1 : Integer.MAX_VALUE);
  }

  /** Of as many requests as it takes. */
  private static List<List<Object>> answer(
      MergingRegionReader reader, RandomRegion region, SummaryScan request) throws StatusException {
    List<List<Object>> rows = new ArrayList<>();
    SummaryScan left = request;
    while (left != null) {
      TsBlock block = reader.summarize(region.view, left);
      for (int row = 0; block != null && row < block.getPositionCount(); row++) {
        List<Object> values = new ArrayList<>();
        values.add(block.getTimeByIndex(row));
        for (int i = 0; i < block.getValueColumnCount(); i++) {
          Column column = block.getColumn(i);
          values.add(column.isNull(row) ? null : comparable(column.getObject(row)));
        }
        rows.add(values);
      }
      left = block == null ? null : request.after(block.getEndTime());
    }
    return rows;
  }

  private static List<List<Object>> expected(RandomRegion region, SummaryScan request) {
    List<NavigableMap<Long, NavigableMap<Long, Object>>> panes = new ArrayList<>();
    NavigableMap<Long, List<Object>> rows = new TreeMap<>();
    request
        .scan()
        .columns()
        .forEach(
            key -> {
              NavigableMap<Long, NavigableMap<Long, Object>> own = new TreeMap<>();
              region
                  .model
                  .get(key)
                  .forEach(
                      (timeMs, value) -> {
                        if (request.scan().times().contains(timeMs)) {
                          long first = request.panes().firstMs(timeMs);
                          own.computeIfAbsent(first, pane -> new TreeMap<>()).put(timeMs, value);
                          rows.computeIfAbsent(first, pane -> new ArrayList<>(List.of(pane)));
                        }
                      });
              panes.add(own);
            });
    rows.forEach(
        (pane, row) -> {
          for (int i = 0; i < panes.size(); i++) {
            NavigableMap<Long, Object> points = panes.get(i).get(pane);
            for (Statistic statistic : request.statistics()) {
              boolean known = statistic.known(request.scan().types().get(i));
              row.add(
                  points == null || !known
                      ? null
                      : comparable(StatisticsModel.of(statistic, points, StepRule.PLAIN)));
            }
          }
        });
    return List.copyOf(rows.values());
  }

  /** -0 is as small as 0. */
  private static Object comparable(Object value) {
    if (value instanceof Double number) {
      return number + 0.0;
    }
    return value instanceof Float number ? number + 0f : value;
  }
}
