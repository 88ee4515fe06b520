package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** The parts in which a scan is written follow the size of its points, not its rows. */
class ScanWriterTest {
  private final Map<SeriesKey, PointBatch> points = new TreeMap<>();
  private final List<SeriesInfo> series = new ArrayList<>();

  /** The rows times the columns of all scans. */
  private long scannedCells;

  @Test
  void longTextsAreWrittenAFewAtATime() throws IOException {
    var texts = new Binary[500];
    Arrays.fill(texts, new Binary(new byte[100_000]));
    add("report", TSDataType.TEXT, LongStream.range(0, texts.length).toArray(), texts);

    List<PointBatch> parts = write().stream().map(part -> part.columns().get(0).points()).toList();

    assertThat(parts).allMatch(part -> part.count() < 160);
    assertThat(parts.stream().flatMapToLong(part -> Arrays.stream(part.times(), 0, part.count())))
        .containsExactlyElementsOf(LongStream.range(0, texts.length).boxed().toList());
  }

  @Test
  void individualTimestampsDoNotDivideSeriesIntoTinyChunks() throws IOException {
    for (int i = 0; i < 200; i++) {
      long[] times = LongStream.iterate(i, time -> time + 200).limit(100).toArray();
      add("s" + (100 + i), TSDataType.INT64, times, times);
    }

    List<SealedFileWriter.Column> columns =
        write().stream().flatMap(part -> part.columns().stream()).toList();

    assertThat(columns).hasSize(200);
    assertThat(scannedCells).isLessThan(10L * 200 * 100);
    for (SealedFileWriter.Column column : columns) {
      long[] expected = points.get(new SeriesKey("root.a.d", column.spec().measurement())).longs();
      assertThat(Arrays.copyOf(column.points().longs(), column.points().count()))
          .isEqualTo(expected);
    }
  }

  private void add(String measurement, TSDataType type, long[] times, Object values) {
    var spec = new SeriesSpec(measurement, type, TSEncoding.PLAIN, CompressionType.SNAPPY);
    var info = new SeriesInfo("root.a.d", false, spec);
    series.add(info);
    points.put(info.key(), new PointBatch(type, times, values, times.length));
  }

  private List<DevicePoints> write() throws IOException {
    var view = new FakeRegionView();
    view.memory.add(new FakeRegionView.FakeMemory(1, points));
    List<DevicePoints> parts = new ArrayList<>();
    try (var files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      var reader = new MergingRegionReader(files, ReadOptions.DEFAULT);
      ScanWriter.write(
          (target, devices) -> {
            devices.forEachRemaining(parts::add);
            return new SealedFileWriter.Facts(0, 0, TimeRange.ALL, 0);
          },
          request -> {
            scannedCells +=
                (long) request.columns().size()
                    * MergingRegionReaderTest.rows(reader.scan(view, request), request).size();
            return reader.scan(view, request);
          },
          List.of(new ScanWriter.Wanted(series, TimeRange.ALL)),
          Path.of("unused"));
    }
    return parts;
  }
}
