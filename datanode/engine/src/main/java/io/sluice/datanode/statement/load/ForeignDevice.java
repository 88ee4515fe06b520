package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.Definitions;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.read.IndexWalk;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** The chunks of one device in a {@link ForeignFile}. Not thread-safe. */
final class ForeignDevice {
  private final OpenTsFile file;
  private final IndexWalk.Device index;
  private final String path;
  private final Optional<Definitions.Device> definition;
  private final List<Chunk> chunks = new ArrayList<>();
  private final Map<ChunkFacts, ChunkLayout> timeLayouts = new HashMap<>();

  /**
   * A chunk whose headers have not been read yet.
   *
   * @param spelled the measurement as in the file
   * @param measurement its name in Sluice
   */
  record Chunk(String spelled, String measurement, ChunkFacts facts, DeletedRanges deleted) {}

  /** Receives runs of pages. */
  @FunctionalInterface
  interface RunVisitor {
    void visit(PageRun run) throws StatusException, IOException;
  }

  ForeignDevice(
      OpenTsFile file, IndexWalk.Device index, Definitions definitions, Modifications modifications)
      throws StatusException, IOException {
    this.file = file;
    this.index = index;
    this.definition = definitions.of(index.path());
    this.path = LegalPath.of(index.path());
    Set<String> measurements = new HashSet<>();
    for (IndexWalk.Series series : index.series()) {
      SeriesKey key = new SeriesKey(path, LegalPath.measurement(series.measurement()));
      if (!measurements.add(key.measurement())) {
        throw new CorruptFileException(file.path(), "its index lists " + key.path() + " twice");
      }
      LongFunction<DeletedRanges> deletions =
          modifications.of(index.path() + "." + series.measurement(), key.path());
      for (ChunkFacts chunk : series.chunks()) {
        chunks.add(
            new Chunk(
                series.measurement(), key.measurement(), chunk, deletions.apply(chunk.offset())));
      }
    }
    chunks.sort(Comparator.comparingLong(chunk -> chunk.facts().offset()));
  }

  OpenTsFile file() {
    return file;
  }

  /** Returns the device's path in Sluice. */
  String path() {
    return path;
  }

  boolean sharesTimes() {
    return !index.times().isEmpty();
  }

  /** Returns whether the chunks differ from the definitions, so that they cannot be copied. */
  boolean isCompact() {
    return definition.isPresent();
  }

  /** Returns the chunks in the order in which they were written; a later one wins. */
  List<Chunk> chunks() {
    return chunks;
  }

  /** Visits all pages that are not entirely deleted, in the order in which they were written. */
  void forEachRun(RunVisitor visitor) throws StatusException, IOException {
    for (Chunk chunk : chunks) {
      for (PageRun run : read(chunk).split()) {
        visitor.visit(run);
      }
    }
  }

  /** Reads the headers of a chunk, and returns all its pages as one run. */
  PageRun read(Chunk chunk) throws IOException {
    ChunkLayout values = ChunkLayout.read(file, chunk.facts());
    ChunkHeader header = values.header();
    if (!chunk.spelled().equals(header.getMeasurementID()) || !isValueType(header.getDataType())) {
      throw new CorruptFileException(
          file.path(),
          "the chunk at offset %s is not of %s.%s"
              .formatted(chunk.facts().offset(), path, chunk.measurement()));
    }
    ChunkLayout times = sharesTimes() ? layoutOf(timesOf(chunk)) : null;
    if (times != null && times.pages().size() != values.pages().size()) {
      throw noTimes(chunk);
    }
    List<ChunkLayout.Page> rows = (times == null ? values : times).pages();
    if (rows.stream().anyMatch(page -> page.points() == 0)) {
      throw new CorruptFileException(
          file.path(), "a page for the chunk at offset " + chunk.facts().offset() + " has no rows");
    }
    SeriesInfo series =
        definition
            .map(
                device ->
                    new SeriesInfo(
                        path,
                        device.aligned(),
                        device.spec(chunk.measurement(), header.getDataType())))
            .orElseGet(
                () -> new SeriesInfo(path, sharesTimes(), spec(chunk.measurement(), header)));
    return new PageRun(file, series, values, times, chunk.deleted());
  }

  /** Returns the time chunk of a chunk of an aligned device. */
  ChunkFacts timesOf(Chunk chunk) throws CorruptFileException {
    return index.timesOf(chunk.facts()).orElseThrow(() -> noTimes(chunk));
  }

  private ChunkLayout layoutOf(ChunkFacts times) throws IOException {
    ChunkLayout layout = timeLayouts.get(times);
    if (layout == null) {
      layout = ChunkLayout.read(file, times);
      timeLayouts.put(times, layout);
    }
    return layout;
  }

  private CorruptFileException noTimes(Chunk chunk) {
    return new CorruptFileException(
        file.path(), "no time chunk matches the values at offset " + chunk.facts().offset());
  }

  private static boolean isValueType(TSDataType type) {
    return type != TSDataType.VECTOR && type != TSDataType.UNKNOWN && type != TSDataType.OBJECT;
  }

  /** Replaces encodings that can still be read but no longer be written, such as GORILLA_V1. */
  private static SeriesSpec spec(String measurement, ChunkHeader header) {
    boolean writable = TSEncoding.isSupported(header.getDataType(), header.getEncodingType());
    return new SeriesSpec(
        measurement,
        header.getDataType(),
        writable ? header.getEncodingType() : TSEncoding.PLAIN,
        header.getCompressionType());
  }
}
