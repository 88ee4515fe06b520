package io.sluice.storage.tsfile.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.write.LibraryReads;
import io.sluice.storage.tsfile.write.RandomDevices;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.write.chunk.AlignedChunkWriterImpl;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the readers of TsFiles find every device and chunk, whatever the file's layout. */
class FileLayoutsTest {
  private static final SeriesSpec SPEC =
      new SeriesSpec("s", TSDataType.INT32, TSEncoding.PLAIN, CompressionType.UNCOMPRESSED);

  @TempDir Path directory;
  private final ChunkCutter cutter = new ChunkCutter(SealOptions.DEFAULT);

  private Path seal(SortedSet<String> devices) throws IOException {
    Path path = directory.resolve("sealed.tsfile");
    PointBatch point = new PointBatch(TSDataType.INT32, new long[] {1}, new int[] {1}, 1);
    List<SealedFileWriter.Column> columns = List.of(new SealedFileWriter.Column(SPEC, point));
    new TsFileSealer(SealOptions.DEFAULT)
        .write(
            path,
            devices.stream()
                .map(device -> new SealedFileWriter.DevicePoints(device, false, columns))
                .iterator());
    return path;
  }

  @Test
  void everyDeviceIsFoundByNameAtAnyDepth() throws IOException {
    SortedSet<String> devices = new TreeSet<>();
    for (int i = 0; i < 100; i++) {
      for (String parent : List.of("root.db.d" + i, "root.db.x.d" + i, "root.db.x.`" + i + "`")) {
        devices.addAll(List.of(parent, parent + "-1", parent + ".m", parent + ".m.`a.b`"));
      }
    }
    devices.removeIf(device -> device.endsWith("`-1"));
    Path path = seal(devices);

    assertThat(cutter.contents(path).series().stream().map(SeriesInfo::device).toList())
        .isEqualTo(List.copyOf(devices));
    try (OpenTsFile file = OpenTsFile.open(path)) {
      for (String device : devices) {
        assertThat(DeviceIndex.read(file, DeviceIds.of(device)).series()).as(device).hasSize(1);
      }
    }
  }

  @Test
  void theWalkAccountsForEveryPointOfASealedFile() throws IOException {
    for (int seed = 0; seed < 10; seed++) {
      RandomDevices devices = new RandomDevices(new Random(seed));
      Map<SeriesKey, NavigableMap<Long, Object>> points = devices.points(1_000, 150, 120);
      Path path = directory.resolve(seed + ".tsfile");
      new TsFileSealer(RandomDevices.TINY).write(path, devices.columns(points).iterator());

      int found = 0;
      try (OpenTsFile file = OpenTsFile.open(path)) {
        IndexWalk walk = IndexWalk.start(file, 1 << 20);
        for (IndexWalk.Device device = walk.next(); device != null; device = walk.next()) {
          for (IndexWalk.Series series : device.series()) {
            found += series.chunks().stream().mapToInt(ChunkFacts::points).sum();
          }
        }
      }
      assertThat(found).isEqualTo(points.values().stream().mapToInt(Map::size).sum());
    }
  }

  /** A receiver would otherwise store a file in which queries miss devices. */
  @Test
  void aVersion3FileIsNotSearchedByName() throws IOException {
    Path path = seal(new TreeSet<>(List.of("root.db.d")));
    byte[] bytes = Files.readAllBytes(path);
    bytes["TsFile".length()] = 3;
    Files.write(path, bytes);

    assertThatThrownBy(() -> cutter.contents(path))
        .isInstanceOf(CorruptFileException.class)
        .hasMessageContaining("format version 3");
  }

  @Test
  void valuesWrittenAfterAllTimeChunksKeepTheirTimes() throws IOException {
    Path source = directory.resolve("batched.tsfile");
    List<AlignedChunkWriterImpl> rounds = List.of(alignedRows(1, 2), alignedRows(3, 4));
    try (TsFileIOWriter file = new TsFileIOWriter(source.toFile())) {
      file.startChunkGroup(DeviceIds.of("root.db.d"));
      for (AlignedChunkWriterImpl round : rounds) {
        round.getTimeChunkWriter().writeToFileWriter(file);
      }
      for (AlignedChunkWriterImpl round : rounds) {
        round.getValueChunkWriterByIndex(0).writeToFileWriter(file);
      }
      file.endChunkGroup();
      file.endFile();
    }
    Path target = directory.resolve("cut.tsfile");

    cutter.cut(source, target, device -> true, 2, series -> List.of());

    assertThat(LibraryReads.points(target).get(new SeriesKey("root.db.d", "s")))
        .isEqualTo(Map.of(2L, 20, 3L, 30, 4L, 40));
  }

  private static AlignedChunkWriterImpl alignedRows(int... times) {
    AlignedChunkWriterImpl chunk =
        new AlignedChunkWriterImpl(List.of(new MeasurementSchema("s", TSDataType.INT32)));
    for (int time : times) {
      chunk.write(time, time * 10, false);
      chunk.write(time);
    }
    return chunk;
  }
}
