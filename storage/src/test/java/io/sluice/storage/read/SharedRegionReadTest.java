package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries of a region in which each of many edges has its own file and memtable. */
class SharedRegionReadTest {
  private static final int EDGES = 40;
  private static final SeriesSpec SPEC =
      new SeriesSpec("s", TSDataType.INT64, TSEncoding.PLAIN, CompressionType.UNCOMPRESSED);

  private final FakeRegionView view = new FakeRegionView();

  @TempDir Path folder;

  @Test
  void readsOnlyTheFilesOfTheDeviceAndThoseWithManyDevices() throws Exception {
    addFile(1, IntStream.range(0, 300), 1);
    for (int edge = 0; edge < EDGES; edge++) {
      addFile(2 + edge, IntStream.of(edge), 2);
      view.memory.add(new FakeRegionView.FakeMemory(Long.MAX_VALUE, Map.of(key(edge), point(3))));
    }
    try (SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      var reader = new MergingRegionReader(files, ReadOptions.DEFAULT);
      for (int edge = 0; edge < EDGES; edge++) {
        var request =
            new ScanRequest(List.of(key(edge)), List.of(SPEC.type()), TimeRange.ALL, false, 0);
        assertThat(MergingRegionReaderTest.rows(reader.scan(view, request), request))
            .containsExactly(List.of(1L, 1L), List.of(2L, 2L), List.of(3L, 3L));
      }
      var absent =
          new ScanRequest(List.of(key(999)), List.of(SPEC.type()), TimeRange.ALL, false, 0);
      assertThat(MergingRegionReaderTest.rows(reader.scan(view, absent), absent)).isEmpty();
      var many = new ScanRequest(List.of(key(299)), List.of(SPEC.type()), TimeRange.ALL, false, 0);
      assertThat(MergingRegionReaderTest.rows(reader.scan(view, many), many)).hasSize(1);
      assertThat(files.stats().index().misses()).isLessThan(4L * EDGES);
    }
  }

  private void addFile(long end, IntStream edges, long time) throws IOException {
    Path file = folder.resolve(end + ".tsfile");
    var columns = List.of(new SealedFileWriter.Column(SPEC, point(time)));
    var devices =
        edges.mapToObj(
            edge -> new SealedFileWriter.DevicePoints(key(edge).device(), false, columns));
    SealedFileWriter.Facts facts =
        new TsFileSealer(SealOptions.DEFAULT).write(file, devices.iterator());
    view.files.add(
        new SealedFile(
            0, end, file, facts.lengthBytes(), facts.crc32c(), facts.times(), Route.HERE));
  }

  private static SeriesKey key(int edge) {
    return new SeriesKey("root.fleet.site.`edge-" + edge + "`", SPEC.measurement());
  }

  private static PointBatch point(long time) {
    return new PointBatch(SPEC.type(), new long[] {time}, new long[] {time}, 1);
  }
}
