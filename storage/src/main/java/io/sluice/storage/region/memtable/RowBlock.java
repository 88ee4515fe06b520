package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import java.util.List;

/**
 * Rows of one device that all have the same columns, in the order of the writes. The blocks that
 * hold a series form a chain from the newest to the oldest.
 */
abstract sealed class RowBlock permits TabletBlock, PackedBlock {
  final DeviceRows device;
  final ColumnSet columns;

  /** The previous block of each column, or a single element if that is the same for all. */
  private final RowBlock[] previous;

  /** Whether a newer block holds one of the series. For the applying thread only. */
  boolean superseded;

  // Bounds for searching by time. Appending only widens them, so they also hold for a reader of
  // fewer rows.
  private volatile boolean ascending = true;
  private volatile long latestMs;

  RowBlock(DeviceRows device, ColumnSet columns, RowBlock[] previous) {
    this.device = device;
    this.columns = columns;
    this.previous = previous;
    long latest = Long.MIN_VALUE;
    for (RowBlock older : previous) {
      latest = older == null ? latest : Math.max(latest, older.latestMs);
    }
    this.latestMs = latest;
  }

  /** Returns the next older block with the series of this column, or null. */
  final RowBlock previous(int column) {
    return previous[previous.length == 1 ? 0 : column];
  }

  /** Must be called after each write, with the number of its rows. */
  final void noteTimes(int appended) {
    long latest = latestMs;
    for (int row = rows() - appended; row < rows(); row++) {
      if (row > 0 && time(row - 1) > time(row) && ascending) {
        ascending = false;
      }
      latest = Math.max(latest, time(row));
    }
    latestMs = latest;
  }

  /**
   * Returns the last written row with the latest time in {@code [from, to)}, which is not empty.
   */
  final int latestRow(int from, int to) {
    int latest = to - 1;
    if (!ascending) {
      for (int row = to - 2; row >= from; row--) {
        latest = time(row) > time(latest) ? row : latest;
      }
    }
    return latest;
  }

  /** Returns a time that no row of this block or of an older block in its chains exceeds. */
  final long latestMs() {
    return latestMs;
  }

  /** Returns a row before which all rows are earlier than {@code firstMs}. */
  final int firstCandidate(long firstMs) {
    int low = 0;
    int high = ascending ? rows() : 0;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (time(middle) < firstMs) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns whether this row or a following one can have a time up to {@code lastMs}. */
  final boolean isCandidate(int row, long lastMs) {
    return row < rows() && (!ascending || time(row) <= lastMs);
  }

  abstract int rows();

  abstract long time(int row);

  /** Returns the estimated heap. For the applying thread only. */
  long heapBytes() {
    return 104 + 4L * previous.length;
  }

  /** Appends the rows of a write with these columns, and returns false if there is no room. */
  abstract boolean tryAppend(List<WrittenPoints> write, long index);

  /** Returns the number of rows that the entries up to {@code index} have written. */
  abstract int rowsUpTo(long index);

  /** Returns some rows of a column. Their times are in the order of the writes. */
  abstract PointBatch read(int column, int fromRow, int toRow);
}
