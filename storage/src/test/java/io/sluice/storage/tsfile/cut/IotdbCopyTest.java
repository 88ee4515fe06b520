package io.sluice.storage.tsfile.cut;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.IndexWalk;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.LibraryReads;
import io.sluice.storage.tsfile.write.RandomDevices;
import io.sluice.storage.tsfile.write.SealedFileWriter.Column;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import io.sluice.storage.tsfile.write.TsFileDialect;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the copies that are sent to IoTDB. */
class IotdbCopyTest {
  @TempDir Path directory;

  private final List<String> devices = new ArrayList<>();
  private final Set<TSEncoding> encodings = EnumSet.noneOf(TSEncoding.class);

  private Path copy(List<DevicePoints> points, TsFileDialect dialect) throws IOException {
    Path source = directory.resolve("source.tsfile");
    Path target = directory.resolve("target.tsfile");
    new TsFileSealer(RandomDevices.TINY).write(source, points.iterator());
    assertThat(
            new ChunkCutter(RandomDevices.TINY)
                .temporaryCopy(
                    source,
                    target,
                    dialect,
                    UnaryOperator.identity(),
                    Long.MIN_VALUE,
                    key -> List.of()))
        .isPresent();
    return target;
  }

  /** Reads without the library, which cannot find every device of a version 3 file. */
  private Map<SeriesKey, NavigableMap<Long, Object>> read(Path path) throws IOException {
    Map<SeriesKey, NavigableMap<Long, Object>> points = new TreeMap<>();
    try (OpenTsFile file = OpenTsFile.open(path)) {
      IndexWalk walk = IndexWalk.start(file, Integer.MAX_VALUE);
      for (IndexWalk.Device device = walk.next(); device != null; device = walk.next()) {
        devices.add(device.path());
        for (IndexWalk.Series series : device.series()) {
          for (ChunkFacts chunk : series.chunks()) {
            ChunkLayout values = ChunkLayout.read(file, chunk);
            encodings.add(values.header().getEncodingType());
            ChunkFacts times = device.timesOf(chunk).orElse(null);
            List<long[]> rows =
                times == null ? null : ChunkPoints.rows(file, ChunkLayout.read(file, times));
            points
                .computeIfAbsent(
                    new SeriesKey(device.path(), series.measurement()), key -> new TreeMap<>())
                .putAll(
                    RandomDevices.map(ChunkPoints.read(file, values, rows, DeletedRanges.NONE)));
          }
        }
      }
    }
    return points;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void version3HasAllPointsAndSortsDevicesAsStrings(long seed) throws IOException {
    RandomDevices random = new RandomDevices(new Random(seed));
    Map<SeriesKey, NavigableMap<Long, Object>> points = random.points(1_000, 150, 120);

    Path copy = copy(random.columns(points), TsFileDialect.IOTDB_1);

    assertThat(RandomDevices.difference(points, read(copy))).isEmpty();
    assertThat(devices).isSorted();
    assertThat(encodings)
        .doesNotContain(TSEncoding.CHIMP, TSEncoding.SPRINTZ, TSEncoding.RLBE, TSEncoding.ZIGZAG);
  }

  @ParameterizedTest
  @CsvSource({"IOTDB_1,3,false", "IOTDB_1,3,true", "IOTDB_2,4,false", "IOTDB_2,4,true"})
  void decimalsAndNamesAreWrittenAsIotdbNeedsThem(
      TsFileDialect dialect, byte version, boolean aligned) throws IOException {
    NavigableMap<Long, Object> decimals = new TreeMap<>();
    for (long time = 0; time < 100; time++) {
      decimals.put(time, time / 10_000.0);
    }
    PointBatch batch = RandomDevices.batch(TSDataType.DOUBLE, decimals);
    SeriesSpec spec =
        new SeriesSpec("1e3", TSDataType.DOUBLE, TSEncoding.GORILLA, CompressionType.SNAPPY);

    Path copy =
        copy(
            List.of(new DevicePoints("root.db.pump-1", aligned, List.of(new Column(spec, batch)))),
            dialect);

    var expected = Map.of(new SeriesKey("root.db.`pump-1`", "`1e3`"), decimals);
    assertThat(read(copy)).isEqualTo(expected);
    assertThat(LibraryReads.points(copy)).isEqualTo(expected);
    assertThat(encodings).containsExactly(TSEncoding.GORILLA);
    assertThat(Files.readAllBytes(copy)["TsFile".length()]).isEqualTo(version);
  }
}
