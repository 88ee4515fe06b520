package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import io.sluice.storage.region.memtable.TabletSplit;
import io.sluice.storage.tsfile.cut.ImportedFile;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Writes the points of one LOAD statement, and remembers the files of which some points were not
 * stored. Not thread-safe.
 */
final class LoadWriter {
  /** Limit for the texts of one tablet. A single text may be larger. */
  private static final int TABLET_TEXT_BYTES_MAX = 2 << 20;

  private static final int TABLET_POINTS_MAX = 1 << 16;
  private static final int REASONS_SHOWN_MAX = 10;

  private final ClusterRegions regions;
  private final PointWriter writer;
  private final LoadMemory memory;
  private final boolean skipsMismatches;
  private final LoadProgress progress;
  private final Set<Path> incompleteFiles = new LinkedHashSet<>();
  private final Set<String> skipReasons = new LinkedHashSet<>();
  private long writtenPoints;
  private long skippedPoints;
  private boolean expired;

  /**
   * Creates a writer for one statement.
   *
   * @param skipsMismatches whether to continue after a series that does not fit the schema
   */
  LoadWriter(
      ClusterRegions regions,
      PointWriter writer,
      LoadMemory memory,
      boolean skipsMismatches,
      LoadProgress progress) {
    this.regions = regions;
    this.progress = progress;
    this.writer = writer.unwatched();
    this.memory = memory;
    this.skipsMismatches = skipsMismatches;
  }

  long writtenPoints() {
    return writtenPoints;
  }

  /** Returns whether all points of the file so far were stored and are visible. */
  boolean storedAllOf(Path file) {
    return !incompleteFiles.contains(file);
  }

  /** Begins a source file, and returns the files into which its devices can be copied. */
  RegionFiles startFile(Path source, FileAttachments attachments)
      throws StatusException, IOException {
    progress.startFile(Files.size(source));
    return new RegionFiles(attachments, writer, points -> writtenPoints += points);
  }

  /** Copies a device's pages, which must fit the schema as they are. */
  void copy(ForeignDevice device, RegionFiles copies) throws StatusException, IOException {
    DeviceSlices.forEach(
        device,
        (slice, largest) -> {
          ImportedFile target = copies.fileFor(regions.regionForWriting(device.path()), slice);
          ImportedFile.Points added;
          memory.acquire(largest);
          try {
            added = target.add(slice);
          } finally {
            memory.release(largest);
          }
          if (added.firstTime() < regions.firstShownTime(device.path())) {
            incompleteFiles.add(device.file().path());
            expired = true;
          }
          progress.add(added.count());
        });
  }

  /**
   * Writes pages as rows, which are converted to the types and the alignment in the schema.
   *
   * @param type of the series if it is new
   */
  void write(PageRun run, TSDataType type) throws StatusException, IOException {
    memory.acquire(run);
    try {
      PointBatch points = run.decode();
      SeriesInfo series = run.series();
      if (type != series.spec().type()) {
        points = widen(points, type, series);
        SeriesSpec spec = writer.storage().spec(series.spec().measurement(), type);
        series = new SeriesInfo(series.device(), series.aligned(), spec);
      }
      int from = 0;
      while (from < points.count()) {
        int to = endOfTablet(points, from);
        WriteOutcome outcome = writer.writeTablet(TabletSplit.column(series, points, from, to));
        count(outcome, to - from, run.file().path());
        progress.add(to - from);
        from = to;
      }
    } finally {
      memory.release(run);
    }
  }

  private static PointBatch widen(PointBatch points, TSDataType type, SeriesInfo series)
      throws StatusException {
    Object values = PointBatch.newValues(type, points.count());
    try {
      for (int i = 0; i < points.count(); i++) {
        Array.set(values, i, WiderType.value(type, Array.get(points.values(), i)));
      }
    } catch (IllegalArgumentException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "%s is %s in another file, which cannot store one of its values: %s"
              .formatted(series.key().path(), type, e.getMessage()),
          e);
    }
    return new PointBatch(type, points.times(), values, points.count());
  }

  /** Limits texts by their size, since a dictionary can repeat a large one in a small page. */
  private static int endOfTablet(PointBatch points, int from) {
    int end = Math.min(points.count(), from + TABLET_POINTS_MAX);
    if (!(points.values() instanceof Binary[] texts)) {
      return end;
    }
    long bytes = texts[from].getLength();
    for (int next = from + 1; next < end; next++) {
      bytes += texts[next].getLength();
      if (bytes > TABLET_TEXT_BYTES_MAX) {
        return next;
      }
    }
    return end;
  }

  private void count(WriteOutcome outcome, int points, Path file) throws StatusException {
    if (skipsMismatches && outcome.code() == StatusCode.METADATA_ERROR) {
      incompleteFiles.add(file);
      skippedPoints += points;
      if (skipReasons.size() < REASONS_SHOWN_MAX) {
        skipReasons.add(outcome.text());
      }
      return;
    }
    if (outcome.code() == StatusCode.OUT_OF_TTL) {
      incompleteFiles.add(file);
      expired = true;
    } else {
      outcome.orThrow();
    }
    writtenPoints += points;
  }

  /** Tells the client about skipped and expired points, if there were any. */
  void requireComplete() throws StatusException {
    if (incompleteFiles.isEmpty()) {
      return;
    }
    int more = incompleteFiles.size() - 1;
    String kept =
        incompleteFiles.iterator().next() + " stays" + (more == 0 ? "" : ", and " + more + " more");
    String ttl = expired ? ", those older than the TTL are not shown" : "";
    if (skippedPoints == 0) {
      throw new StatusException(
          StatusCode.OUT_OF_TTL, "%s points are written%s; %s".formatted(writtenPoints, ttl, kept));
    }
    throw new StatusException(
        StatusCode.METADATA_ERROR,
        "%s points are written%s; %s points do not fit the schema and are skipped; %s. %s"
            .formatted(writtenPoints, ttl, skippedPoints, kept, String.join("; ", skipReasons)));
  }
}
