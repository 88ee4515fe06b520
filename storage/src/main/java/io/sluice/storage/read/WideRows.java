package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.series.KeyedPoints;
import io.sluice.storage.read.series.MergedSeries;
import io.sluice.storage.read.series.ScanOrder;
import io.sluice.storage.read.series.ScanSources;
import java.util.Arrays;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Reads rows of so many series that there is no memory for a reader and a page of each. For every
 * block it reads the series one after another, from where the last block ended, and keeps only
 * points that may belong to the next rows. Series that begin later are not read. Between two blocks
 * it remembers only the last time, so pages are decoded again unless the cache has them. Not
 * thread-safe.
 */
final class WideRows implements NextRows {
  /** Heap for a value with its key, which is held twice: gathered, and in the block. */
  private static final int POINT_BYTES = 2 * Long.BYTES + 9;

  /** Heap for a series' arrays and objects, however few points they hold. */
  private static final int COLUMN_BYTES = 160;

  /** A block has at least this many rows, since each block reads every series. */
  private static final int ROWS_MIN = 8;

  private static final int FILES_PER_BLOCK_MIN = 4;

  private final ScanSources sources;
  private final ScanRequest request;
  private final ReadOptions options;
  private final ScanOrder order;
  private final KeyUnion union = new KeyUnion();
  private final Reservation memory;
  private TimeRange left;

  /**
   * A block ends where the scan has passed this many files. A series with few points would
   * otherwise be searched in all later files for each block.
   */
  private long filesPerBlock = FILES_PER_BLOCK_MIN;

  /** Bytes of the texts gathered for one block. */
  private long textBytes;

  /** The heap of the points that were gathered for one block, including their texts. */
  private long gatheredBytes;

  /** The rows to try for the next block, after those of the last one had too much text. */
  private int textRowsMax = Integer.MAX_VALUE;

  WideRows(ScanSources sources, ScanRequest request, ReadOptions options, Reservation memory) {
    this.memory = memory;
    this.sources = sources;
    this.request = request;
    this.options = options;
    this.order = ScanOrder.of(request.descending());
    this.left = request.times();
  }

  @Override
  public TsBlock next(long rowsMax) throws StatusException {
    while (!left.empty()) {
      sources.narrow(left);
      long horizon = sources.keyAfterFiles(filesPerBlock);
      int rows = (int) Math.min(rowsMax, Math.min(textRowsMax, usualRows()));
      KeyedPoints[] columns = gather(rows, horizon);
      while (columns == null) {
        rows = (rows + 3) / 4;
        columns = gather(rows, horizon);
      }
      textRowsMax =
          textBytes > options.wideBytesMax() / 2
              ? rows
              : (int) Math.min(Integer.MAX_VALUE, 2L * rows);
      boolean full = union.count() == rows;
      left = behind(full ? union.last() : horizon);
      if (!full) {
        filesPerBlock *= 2;
      } else if (union.last() < sources.keyAfterFiles(filesPerBlock / 4)) {
        filesPerBlock = Math.max(FILES_PER_BLOCK_MIN, filesPerBlock / 2);
      }
      if (union.count() > 0) {
        return block(columns);
      }
    }
    return null;
  }

  /** A single row has no limit besides the memory of the query. */
  private boolean hasTooMuchText(int rows) {
    return rows > 1 && textBytes > options.wideBytesMax();
  }

  private int usualRows() {
    long columns = request.columns().size();
    long forPoints = options.wideBytesMax() - columns * COLUMN_BYTES;
    long fitting = Math.max(ROWS_MIN, forPoints / (columns * POINT_BYTES));
    return (int) Math.min(options.blockRowsMax(), fitting);
  }

  /**
   * The first points of each series, null for one that has none among the next {@code rows} rows,
   * whose keys are in {@link #union} then. Null when that is more text than may be held.
   */
  private KeyedPoints[] gather(int rows, long horizon) throws StatusException {
    KeyedPoints[] columns = new KeyedPoints[request.columns().size()];
    union.clear();
    textBytes = 0;
    gatheredBytes = 0;
    KeyedPoints before = null;
    for (int i = 0; i < columns.length; i++) {
      long lastKey = union.count() == rows ? union.last() : horizon;
      KeyedPoints points = first(i, rows, lastKey, before);
      if (hasTooMuchText(rows)) {
        return null;
      }
      if (points != null) {
        union.add(points, rows);
        columns[i] = points;
        before = points;
      }
    }
    return columns;
  }

  /** The first points up to a key, copied so that their page can be released. */
  private KeyedPoints first(int column, int most, long lastKey, KeyedPoints before)
      throws StatusException {
    SeriesKey key = request.columns().get(column);
    TSDataType type = request.types().get(column);
    KeyedPoints all = null;
    try (MergedSeries series = sources.merged(key, type, most)) {
      while ((all == null || all.count() < most) && !hasTooMuchText(most)) {
        KeyedPoints next = series.next(lastKey);
        if (next == null) {
          break;
        }
        int end = RowMerge.endAt(next, lastKey);
        next = next.upTo(Math.min(end, next.from() + most - (all == null ? 0 : all.count())));
        if (next.empty()) {
          break;
        }
        reserve(next);
        all = appended(type, all, next, before);
      }
    }
    return all;
  }

  private void reserve(KeyedPoints points) throws StatusException {
    long texts = points.textBytes();
    textBytes += texts;
    gatheredBytes += COLUMN_BYTES + (long) points.count() * PointBatch.POINT_BYTES + texts;
    memory.resize(gatheredBytes);
  }

  private KeyedPoints appended(
      TSDataType type, KeyedPoints all, KeyedPoints next, KeyedPoints before) {
    int had = all == null ? 0 : all.count();
    int count = had + next.count();
    Object values = PointBatch.newValues(type, count);
    if (had > 0) {
      System.arraycopy(all.values(), 0, values, 0, had);
    }
    System.arraycopy(next.values(), next.from(), values, had, next.count());

    return new KeyedPoints(keys(all, next, before), values, 0, count);
  }

  /**
   * The keys in an array that is shared with the series before if both are equal, as they mostly
   * are within a device.
   */
  private static long[] keys(KeyedPoints all, KeyedPoints next, KeyedPoints before) {
    if (all == null
        && before != null
        && Arrays.equals(before.keys(), 0, before.count(), next.keys(), next.from(), next.to())) {
      return before.keys();
    }
    if (all == null) {
      return Arrays.copyOfRange(next.keys(), next.from(), next.to());
    }
    long[] keys = Arrays.copyOf(all.keys(), all.count() + next.count());
    System.arraycopy(next.keys(), next.from(), keys, all.count(), next.count());
    return keys;
  }

  private TsBlock block(KeyedPoints[] columns) throws StatusException {
    memory.resize(gatheredBytes + BlockSizes.of(union.count(), columns.length));
    BlockColumns block = new BlockColumns(order, request.types(), union.count());
    int firstRow = block.addRows(union.keys(), union.count());
    for (int i = 0; i < columns.length; i++) {
      if (columns[i] != null && columns[i].firstKey() <= union.last()) {
        KeyedPoints shown = columns[i].upTo(RowMerge.endAt(columns[i], union.last()));
        block.spread(i, firstRow, union.keys(), shown);
      }
      columns[i] = null; // the block holds them now
    }
    TsBlock built = block.build();
    memory.resize(block.heapBytes());
    return built;
  }

  /** The times after a key, in reading order. */
  private TimeRange behind(long key) {
    long time = order.key(key);
    if (key == Long.MAX_VALUE) {
      return new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE);
    }
    return order == ScanOrder.ASCENDING
        ? new TimeRange(time + 1, left.last())
        : new TimeRange(left.first(), time - 1);
  }
}
