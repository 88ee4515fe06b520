package io.sluice.storage.read.series;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.PageScan;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.read.ToldPoints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * A sealed file's points of one series. It learns where they begin in steps: from the time range of
 * the file, then of chunks, then of pages, then from the points. Holds one decoded page at a time.
 */
final class FileSource extends SeriesSource {
  /** The heap of this object and of the layout of its current chunk. */
  private static final int SOURCE_BYTES = 1_000;

  /** The heap of a {@link ChunkSpan} with its statistics. */
  private static final int CHUNK_BYTES = 208;

  private final SealedFileReader reader;
  private final FileKey file;
  private final SeriesKey series;
  private final TSDataType type;
  private final DeletedRanges hidden;
  private final Predicate<ChunkSpan> current;
  private final ScanOrder order;
  private final IntSupplier deviceSeries;
  private final Reservation memory;

  /** Chunks still to come, in reading order; null until the file's index was read. */
  private List<ChunkSpan> chunks;

  private int nextChunk;
  private ChunkPages pages;

  /** Index of the next page in {@link #pages}. */
  private int takenPages;

  /** Null unless pages may overwrite each other. */
  private PageScan scan;

  FileSource(
      long rank,
      long bound,
      SealedFileReader reader,
      FileKey file,
      SeriesKey series,
      TSDataType type,
      DeletedRanges hidden,
      Predicate<ChunkSpan> current,
      ScanOrder order,
      IntSupplier deviceSeries,
      Reservation memory) {
    super(rank, bound);
    this.deviceSeries = deviceSeries;
    this.memory = memory;
    this.reader = reader;
    this.file = file;
    this.series = series;
    this.type = type;
    this.hidden = hidden;
    this.current = current;
    this.order = order;
  }

  /** Lets each {@link #refine} overwrite the points that this source has provided before. */
  FileSource readingThrough(PageScan scan) {
    this.scan = scan;
    return this;
  }

  @Override
  boolean isLocated() {
    return chunks != null;
  }

  @Override
  boolean refine() throws StatusException {
    if (chunks == null) {
      chunks = visibleChunks();
      memory.add(SOURCE_BYTES + (long) CHUNK_BYTES * chunks.size());
      if (order == ScanOrder.DESCENDING) {
        Collections.reverse(chunks);
      }
    } else if (pages == null) {
      Cancellation.check();
      ChunkSpan chunk = chunks.get(nextChunk++);
      PointTypes.check(series, type, chunk.type(), () -> "file " + file.path());
      pages = reader.pages(chunk);
      takenPages = 0;
    } else {
      int page = page(takenPages++);
      memory.resize(pages.decodedBytes(page) + pages.decodingBytes(page));
      PointBatch left = hidden.leaveOut(scan == null ? pages.read(page) : scan.read(pages, page));
      memory.resize(pages.decodedBytes(page));
      if (left.count() > 0) {
        provide(order.keyed(ExactConversion.widen(left, type)));
        return true;
      }
    }
    return hasMore();
  }

  /** The first point of a chunk, from its statistics. */
  @Override
  KeyedPoints peek() {
    if (chunks == null || pages != null || nextChunk == chunks.size()) {
      return null;
    }
    ChunkSpan chunk = chunks.get(nextChunk);
    long key = order.firstKey(chunk.values().times());
    long time = order.key(key);
    if (type.isBinary() || chunk.type() != type || hidden.touch(new TimeRange(time, time))) {
      return null;
    }
    Object value =
        order == ScanOrder.ASCENDING
            ? chunk.statistics().getFirstValue()
            : chunk.statistics().getLastValue();
    return new KeyedPoints(new long[] {key}, arrayOf(value), 0, 1);
  }

  private Object arrayOf(Object value) {
    return switch (type) {
      case BOOLEAN -> new boolean[] {(Boolean) value};
      case INT32, DATE -> new int[] {(Integer) value};
      case FLOAT -> new float[] {(Float) value};
      case DOUBLE -> new double[] {(Double) value};
      default -> new long[] {(Long) value};
    };
  }

  @Override
  Bucket statistics() {
    if (chunks == null) {
      return null;
    }
    ToldPoints next = pages == null ? chunks.get(nextChunk).told() : pages.told(page(takenPages));
    return next.type() == type && !hidden.touch(next.times())
        ? IndexedStatistics.toBucket(next)
        : null;
  }

  @Override
  boolean skipUnread() {
    if (pages == null) {
      nextChunk++;
    } else {
      takenPages++;
    }
    return hasMore();
  }

  @Override
  boolean hasMore() {
    while (pages != null && takenPages < pages.count()) {
      TimeRange times = pages.times(page(takenPages));
      if (!hidden.cover(times)) {
        raiseBound(order.firstKey(times));
        return true;
      }
      takenPages++;
    }
    pages = null;
    if (nextChunk == chunks.size()) {
      return false;
    }
    raiseBound(order.firstKey(chunks.get(nextChunk).values().times()));
    return true;
  }

  @Override
  void release() {
    memory.close();
  }

  private int page(int taken) {
    return order == ScanOrder.ASCENDING ? taken : pages.count() - 1 - taken;
  }

  /** Chunks that are not hidden as a whole, by ascending time; modifiable. */
  private List<ChunkSpan> visibleChunks() throws StatusException {
    List<ChunkSpan> visible = new ArrayList<>();
    for (ChunkSpan chunk : reader.chunks(file, series, deviceSeries)) {
      if (current.test(chunk) && !hidden.cover(chunk.values().times())) {
        visible.add(chunk);
      }
    }
    return visible;
  }
}
