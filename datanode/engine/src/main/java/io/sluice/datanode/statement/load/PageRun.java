package io.sluice.datanode.statement.load;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Consecutive pages of one chunk, which LOAD decodes together. Their headers tell in advance how
 * much memory that takes.
 *
 * @param times the corresponding pages of the time chunk; null unless the device is aligned
 */
record PageRun(
    OpenTsFile file,
    SeriesInfo series,
    ChunkLayout values,
    ChunkLayout times,
    DeletedRanges deleted) {
  /** A run ends once it needs this much heap. A single page may need more. */
  static final long TARGET_HEAP_BYTES = 4 << 20;

  /** A decoded timestamp and a value, in the page's arrays and in those of the run. */
  private static final int POINT_BYTES = 48;

  /** The objects around one text. */
  private static final int TEXT_BYTES = 40;

  /** Splits this run into small ones, and omits those whose pages are all empty or deleted. */
  List<PageRun> split() {
    List<PageRun> runs = new ArrayList<>();
    int from = 0;
    long heapBytes = 0;
    for (int page = 0; page < values.pages().size(); page++) {
      long pageBytes = heapBytes(page);
      if (page > from && heapBytes + pageBytes > TARGET_HEAP_BYTES) {
        runs.add(slice(from, page));
        from = page;
        heapBytes = 0;
      }
      heapBytes += pageBytes;
    }
    runs.add(slice(from, values.pages().size()));
    runs.removeIf(PageRun::isVoid);
    return runs;
  }

  /** Returns whether all pages are empty or deleted. */
  boolean isVoid() {
    return values.pages().stream().allMatch(this::isVoid);
  }

  private boolean isVoid(ChunkLayout.Page page) {
    return page.points() == 0 || deleted.cover(new TimeRange(page.firstTime(), page.lastTime()));
  }

  PageRun slice(int from, int to) {
    return new PageRun(
        file,
        series,
        values.slice(from, to),
        times == null ? null : times.slice(from, to),
        deleted);
  }

  /** Returns an estimate of the heap that {@link #decode} needs. */
  long heapBytes() {
    return IntStream.range(0, values.pages().size()).mapToLong(this::heapBytes).sum();
  }

  /** Returns the part of {@link #heapBytes()} that one page needs. */
  long heapBytes(int number) {
    ChunkLayout.Page page = values.pages().get(number);
    long bytes = decodedBytes(page) + (times == null ? 0 : decodedBytes(times.pages().get(number)));
    // Texts are copied out of the decompressed page.
    return series.spec().type().isBinary()
        ? bytes + page.plainBytes() + (long) TEXT_BYTES * page.points()
        : bytes;
  }

  private static long decodedBytes(ChunkLayout.Page page) {
    return (long) page.storedBytes() + page.plainBytes() + (long) POINT_BYTES * page.points();
  }

  /** Returns the points that are not deleted. */
  PointBatch decode() throws IOException {
    List<long[]> rows = times == null ? null : ChunkPoints.rows(file, times);
    return ChunkPoints.read(file, values, rows, deleted);
  }
}
