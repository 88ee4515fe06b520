package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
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

  /** Appends the result for the rows so far, or null. */
  void write(ColumnBuilder results) throws StatusException;
}
