package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aggregates use the statistics of all pages that a late correction does not fall into. */
class LateCorrectionTest {
  private static final SeriesInfo SERIES = Writes.series("root.a.d", "s", TSDataType.INT64);
  private static final SealOptions PAGES_OF_100 = new SealOptions(100, 1 << 16, 1_000, 1 << 20);
  private static final int FILES = 12;
  private static final int FILE_POINTS = 5_000;
  private static final long NOW = (long) FILES * FILE_POINTS;
  private static final List<Statistic> STATISTICS =
      List.of(Statistic.COUNT, Statistic.SUM, Statistic.LEAST, Statistic.GREATEST);

  @TempDir Path folder;
  private final FakeRegionView view = new FakeRegionView();
  private final NavigableMap<Long, Long> model = new TreeMap<>();

  @BeforeEach
  void writeHistory() throws IOException {
    for (long first = 0; first < NOW; first += FILE_POINTS) {
      seal(write(LongStream.range(first, first + FILE_POINTS)));
    }
  }

  private PointBatch write(LongStream ascendingTimes) {
    long[] times = ascendingTimes.toArray();
    long[] values = new Random(model.size()).longs(times.length, -1_000, 1_000).toArray();
    for (int i = 0; i < times.length; i++) {
      model.put(times[i], values[i]);
    }
    return new PointBatch(TSDataType.INT64, times, values, times.length);
  }

  private PointBatch correctionAndNewPoints() {
    return write(LongStream.concat(LongStream.of(150), LongStream.range(NOW, NOW + FILE_POINTS)));
  }

  private void seal(PointBatch points) throws IOException {
    long end = view.files.size() + 1L;
    Path file = folder.resolve(end + ".tsfile");
    var column = new SealedFileWriter.Column(SERIES.spec(), points);
    var device = new SealedFileWriter.DevicePoints(SERIES.device(), false, List.of(column));
    var facts = new TsFileSealer(PAGES_OF_100).write(file, List.of(device).iterator());
    view.files.add(
        new SealedFile(
            end - 1, end, file, facts.lengthBytes(), facts.crc32c(), facts.times(), Route.HERE));
  }

  /** Compares the aggregates with the model, and returns the number of decoded pages. */
  private long pagesDecodedFor(TimeRange times) throws StatusException {
    LongSummaryStatistics expected =
        model.subMap(times.first(), true, times.last(), true).values().stream()
            .mapToLong(Long::longValue)
            .summaryStatistics();
    var scan = new ScanRequest(List.of(SERIES.key()), List.of(TSDataType.INT64), times, false, 0);
    try (SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      TsBlock block =
          new MergingRegionReader(files, ReadOptions.DEFAULT)
              .summarize(view, new SummaryScan(scan, Panes.ONE, STATISTICS));
      assertThat(block.getColumn(0).getLong(0)).isEqualTo(expected.getCount());
      assertThat(block.getColumn(1).getDouble(0)).isEqualTo((double) expected.getSum());
      assertThat(block.getColumn(2).getLong(0)).isEqualTo(expected.getMin());
      assertThat(block.getColumn(3).getLong(0)).isEqualTo(expected.getMax());
      return files.stats().pages().misses();
    }
  }

  @Test
  void sealedCorrectionCostsItsOwnPageAndTheCorrectedOne() throws Exception {
    assertThat(pagesDecodedFor(TimeRange.ALL)).isZero();
    seal(correctionAndNewPoints());
    assertThat(pagesDecodedFor(TimeRange.ALL)).isEqualTo(2);
  }

  @Test
  void correctionInMemoryCostsTheCorrectedPage() throws Exception {
    view.memory.add(
        new FakeRegionView.FakeMemory(
            Long.MAX_VALUE, Map.of(SERIES.key(), correctionAndNewPoints())));
    assertThat(pagesDecodedFor(TimeRange.ALL)).isEqualTo(1);
  }

  @Test
  void correctionsAtTheEndsOfPagesAndFilesAreCountedOnce() throws Exception {
    seal(write(LongStream.of(0, 999, 4_999, 10_000, NOW - 1)));
    assertThat(pagesDecodedFor(TimeRange.ALL)).isEqualTo(6);
  }

  @Test
  void deletionAndEndsOfTheRangeCostOnePageEach() throws Exception {
    TimeRange deleted = new TimeRange(20_010, 20_020);
    view.hidden.put(SERIES.key(), List.of(new RegionView.Hidden(deleted, FILES + 1)));
    model.keySet().removeIf(deleted::contains);
    assertThat(pagesDecodedFor(new TimeRange(250, NOW - 250))).isEqualTo(3);
  }
}
