package io.sluice.storage.read;

import io.sluice.storage.point.PointBatch;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TimeColumn;
import org.apache.tsfile.utils.Binary;

/**
 * Estimates the heap of blocks of rows. By convention, a block is reserved by whoever has returned
 * it, until that one is asked for the next block or closed.
 */
public final class BlockSizes {
  /** The widest value or reference, and whether it is missing. */
  private static final int VALUE_BYTES = 9;

  /** The objects of a column, without the content of its arrays. */
  private static final int COLUMN_BYTES = 72;

  /** Below this number of rows, the work for each column of a block outweighs that for its rows. */
  private static final int ROWS_MIN = 8;

  private BlockSizes() {}

  /** Returns the size of one row without its texts. */
  public static long ofRow(long columns) {
    return Long.BYTES + VALUE_BYTES * columns;
  }

  /** Returns the size of a block without its texts. */
  public static long of(long rows, long columns) {
    return rows * ofRow(columns) + COLUMN_BYTES * columns;
  }

  /** Returns the size of a block with its texts, or 0 for null. */
  public static long of(TsBlock block) {
    if (block == null) {
      return 0;
    }
    // The arrays of a builder can be much longer than its rows.
    int capacity =
        block.getTimeColumn() instanceof TimeColumn times
            ? times.getLongs().length
            : block.getPositionCount();
    long bytes = of(capacity, block.getValueColumnCount());
    for (Column column : block.getValueColumns()) {
      bytes += ofTexts(column);
    }
    return bytes;
  }

  /** Returns the size of a column's texts. A text that consecutive rows share counts once. */
  @SuppressWarnings("ReferenceEquality") // Equal texts can be separate objects.
  public static long ofTexts(Column column) {
    long bytes = 0;
    Binary previous = null;
    for (int row = 0; column.getDataType().isBinary() && row < column.getPositionCount(); row++) {
      if (!column.isNull(row) && column.getBinary(row) != previous) {
        previous = column.getBinary(row);
        bytes += PointBatch.heapBytes(previous);
      }
    }
    return bytes;
  }

  /** Returns the size of a value if it is a text or blob, and otherwise 0. */
  public static long ofText(Column column, int row) {
    return column.getDataType().isBinary() && !column.isNull(row)
        ? PointBatch.heapBytes(column.getBinary(row))
        : 0;
  }

  /** Returns how many rows of these columns fill a block of the usual size, up to a limit. */
  public static int rowsFitting(int columns, int rowsMax) {
    long fitting = ReadOptions.DEFAULT.blockBytesMax() / ofRow(columns);
    return (int) Math.min(rowsMax, Math.max(ROWS_MIN, fitting));
  }
}
