package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.memory.Reservation;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory of a scan depends on the size of its pages, and not on that of its series. */
class LongTextScanTest {
  private static final int TEXT_BYTES = 100_000;
  private static final int MB = 1 << 20;

  @TempDir Path folder;

  /** A page has about 1.2 MB. Forty of them exceed a third of the limit, and 70 series are wide. */
  @ParameterizedTest
  @CsvSource({"1, 400, 8", "8, 48, 18", "40, 12, 24", "70, 6, 20"})
  void blocksAreSmallAndCounted(int series, int rows, int peakMbMax) throws Exception {
    List<SeriesKey> keys = new ArrayList<>();
    FakeRegionView view = viewOf(series, rows, keys);
    var request =
        new ScanRequest(
            keys, Collections.nCopies(series, TSDataType.TEXT), TimeRange.ALL, false, 0);
    var account = new CountingAccount(48 * MB);
    long allBytes = 0;

    try (var files = new SealedFileReader(ReadCacheOptions.DEFAULT);
        RowBlocks blocks =
            Reservation.of(account)
                .run(
                    () ->
                        new MergingRegionReader(files, ReadOptions.DEFAULT).scan(view, request))) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        long bytes = 0;
        for (Column column : block.getValueColumns()) {
          for (int row = 0; row < block.getPositionCount(); row++) {
            bytes += column.getBinary(row).getLength();
          }
        }
        assertThat(bytes).isLessThanOrEqualTo(8 * MB).isLessThan(account.bytes);
        allBytes += bytes;
      }
    }

    assertThat(allBytes).isEqualTo((long) series * rows * TEXT_BYTES);
    assertThat(account.peakBytes).isBetween(3L * MB, (long) peakMbMax * MB);
    assertThat(account.bytes).isZero();
  }

  /** The index has two texts of each series. More than 65,536 series need inner nodes. */
  @ParameterizedTest
  @CsvSource({"40, 100000", "70000, 30"})
  void theIndexOfADeviceIsCounted(int series, int textBytes) throws Exception {
    Binary[] text = {new Binary(new byte[textBytes])};
    var points = new PointBatch(TSDataType.TEXT, new long[] {1}, text, 1);
    List<SealedFileWriter.Column> columns =
        IntStream.range(100_000, 100_000 + series)
            .mapToObj(
                i ->
                    new SeriesSpec("s" + i, TSDataType.TEXT, TSEncoding.PLAIN, CompressionType.LZ4))
            .map(spec -> new SealedFileWriter.Column(spec, points))
            .toList();
    Path file = folder.resolve("1.tsfile");
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT)
            .write(
                file,
                List.of(
                        new SealedFileWriter.DevicePoints(
                            "root.a.few", false, columns.subList(0, 1)),
                        new SealedFileWriter.DevicePoints("root.a.many", false, columns))
                    .iterator());
    var key = new FileKey(file, facts.lengthBytes(), facts.crc32c());
    var few = new CountingAccount(MB);
    var many = new CountingAccount(MB);

    try (var files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      Reservation.of(few).run(() -> files.chunks(key, new SeriesKey("root.a.few", "s100000")));
      Reservation.of(many).run(() -> files.chunks(key, new SeriesKey("root.a.many", "s100000")));
    }

    assertThat(few.peakBytes).isBetween(4L * textBytes, 4L * (textBytes + 50));
    assertThat(many.peakBytes).isBetween(4L * series * textBytes, 4L * series * (textBytes + 50));
  }

  private FakeRegionView viewOf(int series, int rows, List<SeriesKey> keys) throws Exception {
    Binary[] texts = new Binary[rows];
    Arrays.fill(texts, new Binary(new byte[TEXT_BYTES]));
    var points = new PointBatch(TSDataType.TEXT, LongStream.range(0, rows).toArray(), texts, rows);
    var spec = new SeriesSpec("image", TSDataType.TEXT, TSEncoding.PLAIN, CompressionType.LZ4);
    List<SealedFileWriter.DevicePoints> columns = new ArrayList<>();
    for (int i = 0; i < series; i++) {
      String device = "root.plant.camera" + (100 + i);
      keys.add(new SeriesKey(device, "image"));
      columns.add(
          new SealedFileWriter.DevicePoints(
              device, false, List.of(new SealedFileWriter.Column(spec, points))));
    }
    Path file = folder.resolve("1.tsfile");
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT).write(file, columns.iterator());
    var view = new FakeRegionView();
    view.files.add(
        new SealedFile(0, 1, file, facts.lengthBytes(), facts.crc32c(), facts.times(), Route.HERE));
    return view;
  }
}
