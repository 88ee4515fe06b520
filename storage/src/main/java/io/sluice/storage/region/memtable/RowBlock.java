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

  RowBlock(DeviceRows device, ColumnSet columns, RowBlock[] previous) {
    this.device = device;
    this.columns = columns;
    this.previous = previous;
  }

  /** Returns the next older block with the series of this column, or null. */
  final RowBlock previous(int column) {
    return previous[previous.length == 1 ? 0 : column];
  }

  /** Returns the estimated heap. For the applying thread only. */
  long heapBytes() {
    return 96 + 4L * previous.length;
  }

  /** Appends the rows of a write with these columns, and returns false if there is no room. */
  abstract boolean tryAppend(List<WrittenPoints> write, long index);

  /** Returns the number of rows that the entries up to {@code index} have written. */
  abstract int rowsUpTo(long index);

  /** Returns some rows of a column. Their times are in the order of the writes. */
  abstract PointBatch read(int column, int fromRow, int toRow);
}
