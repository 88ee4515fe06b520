package io.sluice.storage.tsfile.cut;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.IndexWalk;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.LibraryReads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.write.chunk.AlignedChunkWriterImpl;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports an aligned chunk of the TsFile library in slices of several sizes. */
class ImportedFileTest {
  private static final String DEVICE = "root.db.d";
  private static final int PAGES = 5;
  private static final int PAGE_ROWS = 20;

  @TempDir Path directory;

  private static SeriesSpec spec(String name) {
    // RLE keeps two decimal places, while the statistics have the values that were written.
    TSEncoding encoding = name.equals("rounded") ? TSEncoding.RLE : TSEncoding.GORILLA;
    return new SeriesSpec(name, TSDataType.DOUBLE, encoding, CompressionType.LZ4);
  }

  private Path source() throws IOException {
    List<IMeasurementSchema> schemas = new ArrayList<>();
    for (String name : List.of("copied", "deleted", "rounded", "sparse")) {
      SeriesSpec spec = spec(name);
      schemas.add(new MeasurementSchema(name, spec.type(), spec.encoding(), spec.compression()));
    }
    AlignedChunkWriterImpl chunk = new AlignedChunkWriterImpl(schemas);
    for (int time = 0; time < PAGES * PAGE_ROWS; time++) {
      chunk.write(time, time / 4.0, false);
      chunk.write(time, time / 7.0, false);
      chunk.write(time, time / 3.0, false);
      chunk.write(time, 1.0, time / PAGE_ROWS != 3);
      chunk.write(time);
      if (time % PAGE_ROWS == PAGE_ROWS - 1) {
        chunk.sealCurrentPage();
      }
    }
    Path path = directory.resolve("source.tsfile");
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      file.startChunkGroup(DeviceIds.of(DEVICE));
      chunk.writeToFileWriter(file);
      file.endChunkGroup();
      file.endFile();
    }
    return path;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void hasTheSamePointsAndCorrectStatistics(int slicePages) throws IOException {
    Path source = source();
    Path target = directory.resolve("target.tsfile");
    try (OpenTsFile in = OpenTsFile.open(source);
        ImportedFile out = new ImportedFile(target)) {
      IndexWalk.Device device = IndexWalk.start(in, Integer.MAX_VALUE).next();
      for (int from = 0; from < PAGES; from += slicePages) {
        ImportedFile.Slice slice = slice(in, device, from, Math.min(PAGES, from + slicePages));
        assertThat(out.accepts(slice)).isTrue();
        out.add(slice);
        assertThat(out.accepts(slice)).isFalse();
      }
      assertThat(out.commit().points()).isEqualTo(100 + 64 + 100 + 20);
    }

    Map<SeriesKey, NavigableMap<Long, Object>> expected = LibraryReads.points(source);
    expected.get(new SeriesKey(DEVICE, "deleted")).subMap(10L, true, 45L, true).clear();
    assertThat(LibraryReads.points(target)).isEqualTo(expected);
    try (OpenTsFile file = OpenTsFile.open(target)) {
      for (DeviceIndex.Series series : DeviceIndex.read(file, DeviceIds.of(DEVICE)).series()) {
        Map<Long, Object> points = expected.get(new SeriesKey(DEVICE, series.measurement()));
        for (IChunkMetadata chunk : series.chunks()) {
          ChunkLayout layout = ChunkLayout.read(file, ChunkFacts.of(chunk));
          for (ChunkLayout.Page page : layout.pages()) {
            if (page.points() > 0) {
              var statistics =
                  page.statistics() == null ? chunk.getStatistics() : page.statistics();
              assertThat(statistics.getLastValue()).isEqualTo(points.get(page.lastTime()));
            }
          }
          if (series.measurement().equals("copied")) {
            // Encoding these decimals again would choose TS_2DIFF.
            assertThat(layout.header().getEncodingType()).isEqualTo(TSEncoding.GORILLA);
          }
        }
      }
    }
  }

  private static ImportedFile.Slice slice(OpenTsFile in, IndexWalk.Device device, int from, int to)
      throws IOException {
    List<ImportedFile.Column> columns = new ArrayList<>();
    for (IndexWalk.Series series : device.series()) {
      columns.add(
          new ImportedFile.Column(
              spec(series.measurement()),
              ChunkLayout.read(in, series.chunks().get(0)).slice(from, to),
              series.measurement().equals("deleted")
                  ? DeletedRanges.of(List.of(new TimeRange(10, 45)))
                  : DeletedRanges.NONE));
    }
    ChunkLayout times = ChunkLayout.read(in, device.times().get(0)).slice(from, to);
    return new ImportedFile.Slice(in, DEVICE, times, columns);
  }
}
