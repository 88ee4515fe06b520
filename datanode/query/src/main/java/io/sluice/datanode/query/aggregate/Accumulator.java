package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;

/** The state of an aggregate function for one group. Not thread-safe. */
public interface Accumulator {
  /**
   * Adds consecutive rows.
   *
   * @param times of the rows, without nulls
   * @param arguments one column for each argument of the function
   * @param to end of the rows, exclusive
   * @throws StatusException when the group is too large for the function
   */
  void add(Column times, Column[] arguments, int from, int to) throws StatusException;

  /** Adds the state of another accumulator of the same aggregation, which does not change. */
  void merge(Accumulator other) throws StatusException;

  /** Like {@link #merge}, for an accumulator of other series. */
  default void join(Accumulator other) throws StatusException {
    merge(other);
  }

  /**
   * Announces the time range of a complete group, before series are joined. Windows are announced
   * in ascending order. Groups of consecutive rows have no such range.
   *
   * @param window the timestamps that the group's rows can have; not empty
   * @param endIncluded whether the window was given as {@code (start, end]} instead of {@code
   *     [start, end)}
   */
  default void bound(TimeRange window, boolean endIncluded) throws StatusException {}

  /** Appends the result for the rows so far, or null. */
  void write(ColumnBuilder results) throws StatusException;

  /** Releases the memory that this accumulator has reserved. It is not used afterwards. */
  default void discard() {}
}
