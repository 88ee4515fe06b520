package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** Reads single values of an aggregate's argument, also outside of the query's time range. */
@FunctionalInterface
public interface PointLookup {
  /** A value that is not null. */
  record Point(long timeMs, double value) {
    /** The point in a row of numbers or booleans; true is 1 and false is 0. */
    public static Point of(Column times, Column values, int row) {
      if (values.getDataType() == TSDataType.BOOLEAN) {
        return new Point(times.getLong(row), values.getBoolean(row) ? 1 : 0);
      }
      return new Point(times.getLong(row), values.getDouble(row));
    }
  }

  /** The earliest or the latest point in a time range; null if there is none. */
  Point find(TimeRange times, boolean latest) throws StatusException;
}
