package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.read.IndexWalk;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongFunction;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** A TsFile that another program wrote, read as runs of pages. Not thread-safe. */
final class ForeignFile {
  private final OpenTsFile file;
  private final Modifications modifications;
  private final Visitor visitor;

  /** Receives the runs of a file, series by series, in the order in which they were written. */
  @FunctionalInterface
  interface Visitor {
    void visit(PageRun run) throws StatusException, IOException;
  }

  private ForeignFile(OpenTsFile file, Modifications modifications, Visitor visitor) {
    this.file = file;
    this.modifications = modifications;
    this.visitor = visitor;
  }

  /**
   * Visits all pages that are not entirely deleted. Returns normally only if every chunk of the
   * file was visited, is empty or is deleted.
   *
   * @param indexBytesMax the largest part of the index to hold in memory
   * @throws StatusException if a device or a series is not supported
   */
  static void read(Path path, Modifications modifications, long indexBytesMax, Visitor visitor)
      throws StatusException, IOException {
    try (OpenTsFile file = OpenTsFile.open(path)) {
      ForeignFile foreign = new ForeignFile(file, modifications, visitor);
      IndexWalk walk = IndexWalk.start(file, indexBytesMax);
      for (IndexWalk.Device device = walk.next(); device != null; device = walk.next()) {
        foreign.readDevice(device);
      }
    }
  }

  private void readDevice(IndexWalk.Device device) throws StatusException, IOException {
    if (!device.path().startsWith("root.")) {
      throw new StatusException(
          StatusCode.UNSUPPORTED,
          file.path() + " has the table " + device.path() + "; tables are not supported");
    }
    String path = LegalPath.of(device.path());
    for (IndexWalk.Series series : device.series()) {
      SeriesKey key = new SeriesKey(path, LegalPath.measurement(series.measurement()));
      LongFunction<DeletedRanges> deletions =
          modifications.of(device.path() + "." + series.measurement(), key.path());
      for (ChunkFacts chunk : series.chunks()) {
        DeletedRanges deleted = deletions.apply(chunk.offset());
        ChunkLayout values = ChunkLayout.read(file, chunk);
        if (!series.measurement().equals(values.header().getMeasurementID())) {
          throw new CorruptFileException(
              file.path(), "the chunk at offset " + chunk.offset() + " is not of " + key.path());
        }
        ChunkLayout times = device.times().isEmpty() ? null : timesOf(device, chunk, values);
        SeriesInfo info = new SeriesInfo(path, times != null, spec(key, values.header()));
        for (PageRun run : new PageRun(file, info, values, times, deleted).split()) {
          visitor.visit(run);
        }
      }
    }
  }

  private ChunkLayout timesOf(IndexWalk.Device device, ChunkFacts chunk, ChunkLayout values)
      throws IOException {
    ChunkFacts found = device.timesOf(chunk).orElse(null);
    ChunkLayout times = found == null ? null : ChunkLayout.read(file, found);
    if (times == null || times.pages().size() != values.pages().size()) {
      throw new CorruptFileException(
          file.path(), "no time chunk matches the values at offset " + chunk.offset());
    }
    return times;
  }

  /** Replaces encodings that can still be read but no longer be written, such as GORILLA_V1. */
  private static SeriesSpec spec(SeriesKey key, ChunkHeader header) {
    boolean writable = TSEncoding.isSupported(header.getDataType(), header.getEncodingType());
    return new SeriesSpec(
        key.measurement(),
        header.getDataType(),
        writable ? header.getEncodingType() : TSEncoding.PLAIN,
        header.getCompressionType());
  }
}
