package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queries of a fleet's charts return the right values without flooding the caches. */
class FleetSummariesTest {
  private static final int PANE = 300;

  @TempDir Path folder;
  private final FakeRegionView view = new FakeRegionView();
  private final SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT);

  @AfterEach
  void close() {
    files.close();
  }

  private static SeriesInfo series(int site) {
    return new SeriesInfo(
        "root.fleet.site" + site,
        false,
        new SeriesSpec("s", TSDataType.DOUBLE, TSEncoding.GORILLA, CompressionType.LZ4));
  }

  private void seal(int site, boolean aligned, long firstTime, double... values)
      throws IOException {
    long end = view.files.size() + 1L;
    Path file = folder.resolve(end + ".tsfile");
    long[] times = LongStream.range(firstTime, firstTime + values.length).toArray();
    var column =
        new SealedFileWriter.Column(
            series(site).spec(), new PointBatch(TSDataType.DOUBLE, times, values, values.length));
    var device = new SealedFileWriter.DevicePoints(series(site).device(), aligned, List.of(column));
    var facts = new TsFileSealer(SealOptions.DEFAULT).write(file, List.of(device).iterator());
    view.files.add(
        new SealedFile(
            end - 1, end, file, facts.lengthBytes(), facts.crc32c(), facts.times(), Route.HERE));
  }

  private TsBlock summarize(int sites, Panes panes, Statistic statistic, int querySeries)
      throws StatusException {
    var scan =
        new ScanRequest(
            IntStream.range(0, sites).mapToObj(site -> series(site).key()).toList(),
            Collections.nCopies(sites, TSDataType.DOUBLE),
            TimeRange.ALL,
            false,
            0);
    return new MergingRegionReader(files, ReadOptions.DEFAULT)
        .summarize(
            view, new SummaryScan(scan, panes, List.of(statistic), StepRule.PLAIN, querySeries));
  }

  @ParameterizedTest
  @CsvSource({"false, 100", "true, 100", "false, 7", "true, 7"})
  void seriesFillsOnlyItsShareOfTheCache(boolean aligned, double divisor) throws Exception {
    double[] values =
        new Random(1)
            .ints(300L * PANE, -9_999, 9_999)
            .mapToDouble(digits -> digits / divisor)
            .toArray();
    seal(0, aligned, 0, values);
    Arrays.fill(values, 1_000, 9_000, 0.5);
    seal(0, aligned, 1_000, Arrays.copyOfRange(values, 1_000, 9_000));
    double[] sums = new double[values.length / PANE];
    for (int i = 0; i < values.length; i++) {
      sums[i / PANE] += values[i];
    }

    long share = ReadCacheOptions.DEFAULT.pageBytesMax() / 2 / 50 * (aligned ? 2 : 1);
    assertThat(sums(50)).containsExactly(sums, within(1e-9));
    assertThat(files.stats().pages().bytes()).isBetween(1L, share + share / 10);
    assertThat(sums(1)).containsExactly(sums, within(1e-9));
    assertThat(files.stats().pages().bytes()).isGreaterThan(2 * share);
  }

  private double[] sums(int querySeries) throws StatusException {
    return summarize(1, new Panes(0, PANE), Statistic.SUM, querySeries).getColumn(0).getDoubles();
  }

  @Test
  void latestValueNeedsOnlyTheNewestFile() throws Exception {
    for (int file = 0; file < 20; file++) {
      seal(0, /* aligned= */ false, file, file);
    }

    assertThat(summarize(1, Panes.ONE, Statistic.LAST, 1).getColumn(0).getDouble(0)).isEqualTo(19);
    assertThat(files.stats().openFiles()).isEqualTo(1);
  }

  @Test
  void eachSiteOfASharedRegionHasItsOwnLatestValue() throws Exception {
    for (int site = 0; site < 20; site++) {
      seal(site, /* aligned= */ false, site, -1);
      seal(site, /* aligned= */ false, site, site);
    }

    for (int query = 0; query < 2; query++) {
      assertThat(
              Arrays.stream(summarize(20, Panes.ONE, Statistic.LAST, 20).getValueColumns())
                  .map(column -> (int) column.getDouble(0)))
          .containsExactlyElementsOf(IntStream.range(0, 20).boxed().toList());
    }
  }

  @Test
  void fewPagesOfALongSeriesAreCached() throws Exception {
    seal(0, /* aligned= */ false, 0, new double[90_000]);
    summarize(1, new Panes(0, 30_000), Statistic.SUM, 50);
    summarize(1, new Panes(0, 30_000), Statistic.SUM, 50);

    assertThat(files.stats().pages().hits()).isEqualTo(2);
  }

  @Test
  void negativeZeroIsLessThanZero() throws Exception {
    seal(0, /* aligned= */ false, 0, 0.0, -0.0, -0.0, 0.0);

    assertThat(summarize(1, new Panes(0, 2), Statistic.GREATEST, 1).getColumn(0).getDoubles())
        .containsExactly(0.0, 0.0);
    assertThat(summarize(1, new Panes(0, 2), Statistic.LEAST, 1).getColumn(0).getDoubles())
        .containsExactly(-0.0, -0.0);
  }
}
