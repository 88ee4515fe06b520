package io.sluice.storage.tsfile.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecimalChunksTest {
  private static final int POINTS = 2_500;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"DOUBLE,false", "DOUBLE,true", "FLOAT,false", "FLOAT,true"})
  void decimalsAreSmallAndEveryValueIsExact(TSDataType type, boolean aligned) throws IOException {
    for (double factor : new double[] {1, 1e3, 1e9}) {
      assertThat(sealAndRead(type, aligned, drift(type, factor))).isLessThan(POINTS * 2);
    }
    for (double odd : new double[] {-0.0, Double.NaN, Double.NEGATIVE_INFINITY, 1e30, 1 / 3.0}) {
      NavigableMap<Long, Object> points = drift(type, 1e3);
      points.put(POINTS - 1L, boxed(type, odd));
      sealAndRead(type, aligned, points);
    }
  }

  private static NavigableMap<Long, Object> drift(TSDataType type, double factor) {
    var random = new Random(1);
    NavigableMap<Long, Object> points = new TreeMap<>();
    double digits = 0;
    for (long time = 0; time < POINTS; time++) {
      digits += random.nextInt(201) - 100;
      points.put(time, boxed(type, digits / factor));
    }
    return points;
  }

  private static Object boxed(TSDataType type, double value) {
    if (type == TSDataType.FLOAT) {
      return (float) value;
    }
    return value;
  }

  /** Checks both the library's reader and ours, and returns the size of the file. */
  private long sealAndRead(TSDataType type, boolean aligned, NavigableMap<Long, Object> points)
      throws IOException {
    Path file = folder.resolve("a.tsfile");
    Files.deleteIfExists(file);
    var spec = new SeriesSpec("s", type, TSEncoding.GORILLA, CompressionType.SNAPPY);
    var column = new SealedFileWriter.Column(spec, RandomDevices.batch(type, points));
    var device = new SealedFileWriter.DevicePoints("root.sg.d", aligned, List.of(column));
    new TsFileSealer(SealOptions.DEFAULT).write(file, List.of(device).iterator());

    assertThat(LibraryReads.points(file))
        .isEqualTo(Map.of(new SeriesKey("root.sg.d", "s"), points));
    try (OpenTsFile open = OpenTsFile.open(file)) {
      DeviceIndex index = DeviceIndex.read(open, DeviceIds.of("root.sg.d"));
      DeviceIndex.Series series = index.series().get(0);
      assertThat(index.spec(open, series)).as("what a receiver creates").isEqualTo(spec);
      ChunkLayout values = ChunkLayout.read(open, ChunkFacts.of(series.chunks().get(0)));
      List<long[]> rows =
          aligned
              ? ChunkPoints.rows(open, ChunkLayout.read(open, ChunkFacts.of(index.times().get(0))))
              : null;
      assertThat(RandomDevices.map(ChunkPoints.read(open, values, rows, DeletedRanges.NONE)))
          .isEqualTo(points);
    }
    return Files.size(file);
  }
}
