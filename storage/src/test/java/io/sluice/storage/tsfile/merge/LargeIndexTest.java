package io.sluice.storage.tsfile.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.region.Writes;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that rewriting a file with very many series does not keep its whole index in the heap. */
@Tag("storage")
class LargeIndexTest {
  private static final int SERIES = 200;

  /** At several depths, so that the order of their ids differs from that of their names. */
  private static final List<String> DEVICES =
      IntStream.range(0, 100)
          .mapToObj(i -> "root.x.d" + i)
          .flatMap(device -> Stream.of(device, device + ".a", device + ".a.b"))
          .sorted()
          .toList();

  @TempDir Path directory;
  private final AtomicBoolean spilled = new AtomicBoolean();

  @Test
  void mergesAndCutsSpillTheIndexToDisk() throws IOException {
    Path source = directory.resolve("source");
    Path merged = directory.resolve("merged");
    Path cut = directory.resolve("cut");
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT)
            .write(source, DEVICES.stream().map(LargeIndexTest::device).iterator());
    FileKey key = new FileKey(source, facts.lengthBytes(), facts.crc32c());

    new TsFileMerger(SealOptions.DEFAULT)
        .merge(
            List.of(new SealedFileMerger.Input(key, series -> List.of(), 0)),
            List.of(merged),
            series -> Optional.empty(),
            () -> noteSpill(merged));
    assertSpilledAndComplete(merged);

    new ChunkCutter(SealOptions.DEFAULT)
        .cut(merged, cut, device -> noteSpill(cut), Long.MIN_VALUE, series -> List.of());
    assertSpilledAndComplete(cut);
  }

  @Test
  void aRenamedCopySpillsItsDevicesInTheirNewOrder() throws IOException {
    Path source = directory.resolve("source");
    Path copy = directory.resolve("copy");
    new TsFileSealer(SealOptions.DEFAULT)
        .write(source, DEVICES.stream().map(LargeIndexTest::device).iterator());
    UnaryOperator<String> rename = device -> device.replace("root.", "root.site17.");

    new ChunkCutter(SealOptions.DEFAULT)
        .temporaryCopy(source, copy, rename, Long.MIN_VALUE, series -> List.of());

    try (OpenTsFile file = OpenTsFile.open(copy)) {
      for (String device : DEVICES) {
        DeviceIndex index = DeviceIndex.read(file, DeviceIds.of(rename.apply(device)));
        assertThat(index.series()).as(device).hasSize(SERIES);
      }
    }
  }

  private static SealedFileWriter.DevicePoints device(String path) {
    PointBatch point = new PointBatch(TSDataType.INT32, new long[] {1}, new int[] {1}, 1);
    List<SealedFileWriter.Column> columns =
        IntStream.range(100, 100 + SERIES)
            .mapToObj(i -> new SealedFileWriter.Column(Writes.spec("s" + i, point.type()), point))
            .toList();
    return new SealedFileWriter.DevicePoints(path, path.endsWith(".a"), columns);
  }

  private static Path spillFile(Path target) {
    return Path.of(target + ".index.unfinished");
  }

  private boolean noteSpill(Path target) {
    spilled.set(spilled.get() || Files.exists(spillFile(target)));
    return true;
  }

  private void assertSpilledAndComplete(Path target) throws IOException {
    assertThat(spilled.getAndSet(false)).isTrue();
    assertThat(spillFile(target)).doesNotExist();
    try (OpenTsFile file = OpenTsFile.open(target)) {
      for (String device : DEVICES) {
        DeviceIndex index = DeviceIndex.read(file, DeviceIds.of(device));
        assertThat(index.series()).as(device).hasSize(SERIES);
        assertThat(index.sharesTimes()).isEqualTo(device.endsWith(".a"));
      }
    }
  }
}
