package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.Order;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;

/** Reads single values of an aggregate's argument, also outside of the query's time range. */
public interface PointLookup extends Reach.Rows {
  /** A value that is not null. */
  record Point(long timeMs, double value) {
    /** The point in a row of numbers or booleans; true is 1 and false is 0. */
    public static Point of(Column times, Column values, int row) {
      return at(times.getLong(row), values, row);
    }

    private static Point at(long time, Column values, int row) {
      return new Point(time, Order.number(values, row));
    }
  }

  /** A value of any type, in a column with one position. */
  record Row(long time, Column value) {}

  /** Decides which values a lookup finds. */
  @FunctionalInterface
  interface Filter {
    Filter ANY = (values, row) -> true;

    /** Tests a value that is not null. */
    boolean accepts(Column values, int row);
  }

  /** Returns the earliest or the latest row in a time range that a filter accepts. */
  Optional<Row> findRow(TimeRange times, boolean latest, Filter filter) throws StatusException;

  @Override
  default Optional<Row> findRow(TimeRange times, boolean latest) throws StatusException {
    return findRow(times, latest, Filter.ANY);
  }

  /** The earliest or the latest point in a time range; null if there is none. */
  default Point find(TimeRange times, boolean latest) throws StatusException {
    return findRow(times, latest).map(row -> Point.at(row.time(), row.value(), 0)).orElse(null);
  }
}
