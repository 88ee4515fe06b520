package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** Computes points from the rows of one or several series. Used once; not thread-safe. */
public interface RowTransform extends AutoCloseable {
  /** Of the points it makes. */
  TSDataType type();

  /**
   * The next row.
   *
   * @param values one column for each series, with the row's value at {@code row}; some may be null
   */
  void take(long timeMs, Column[] values, int row, NewPoints made) throws StatusException;

  /** The next {@code count} rows. */
  default void takeAll(Column times, Column[] values, int count, NewPoints made)
      throws StatusException {
    for (int row = 0; row < count; row++) {
      take(times.getLong(row), values, row, made);
    }
  }

  /** Returns the heap that it holds, or will need for the rows so far, if that can be large. */
  default long heapBytes() {
    return 0;
  }

  /** There are no more rows. */
  default void end(NewPoints made) throws StatusException {}

  /** Also when it was not used to the end. */
  @Override
  default void close() {}
}
