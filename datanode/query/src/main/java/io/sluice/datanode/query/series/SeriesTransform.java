package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** Computes points from the points of one series. Used once; not thread-safe. */
public interface SeriesTransform {
  /** Of the points it makes. */
  TSDataType type();

  /**
   * The next point.
   *
   * @param values has the point's value at {@code row}, which is not null
   */
  void take(long timeMs, Column values, int row, NewPoints made) throws StatusException;

  /** Returns the heap that it holds, or will need for the points so far, if that can be large. */
  default long heapBytes() {
    return 0;
  }

  /** There are no more points. */
  default void end(NewPoints made) throws StatusException {}
}
