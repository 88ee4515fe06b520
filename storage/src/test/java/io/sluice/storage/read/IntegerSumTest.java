package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Regions sum INT64 values exactly, although files store their sum as a double. */
class IntegerSumTest {
  private static final SeriesInfo SERIES =
      new SeriesInfo(
          "root.a.d",
          false,
          new SeriesSpec("s", TSDataType.INT64, TSEncoding.PLAIN, CompressionType.UNCOMPRESSED));

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "1, 2, 3, 6",
    "9007199254740993, -9007199254740992, 0, 1",
    "9223372036854775807, 9223372036854775807, -9223372036854775808, 9223372036854775806",
    "-9223372036854775808, -9223372036854775808, 0, -18446744073709551616",
  })
  void theSumOfASealedFileIsRoundedOnce(long a, long b, long c, double expected) throws Exception {
    PointBatch points =
        new PointBatch(TSDataType.INT64, new long[] {1, 2, 3}, new long[] {a, b, c}, 3);
    SealedFileWriter.DevicePoints device =
        new SealedFileWriter.DevicePoints(
            SERIES.device(), false, List.of(new SealedFileWriter.Column(SERIES.spec(), points)));
    Path file = folder.resolve("1.tsfile");
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT).write(file, List.of(device).iterator());
    FakeRegionView view = new FakeRegionView();
    view.files.add(
        new SealedFile(0, 1, file, facts.lengthBytes(), facts.crc32c(), facts.times(), Route.HERE));
    ScanRequest scan =
        new ScanRequest(List.of(SERIES.key()), List.of(TSDataType.INT64), TimeRange.ALL, false, 0);

    try (SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      TsBlock block =
          new MergingRegionReader(files, ReadOptions.DEFAULT)
              .summarize(view, new SummaryScan(scan, Panes.ONE, List.of(Statistic.SUM)));

      assertThat(block.getColumn(0).getDouble(0)).isEqualTo(expected);
    }
  }
}
