package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code max_by(x, y)} and {@code min_by(x, y)}: the x of the row with the greatest or least y, the
 * earliest of equal ones. NaN is no y.
 */
final class GreatestBy implements Accumulator {
  private final KeptValue value;

  /** 1 for the greatest, -1 for the least. */
  private final int direction;

  private final boolean whole;
  private final KeptValue by;
  private long timeMs;

  private GreatestBy(List<TSDataType> types, int direction) {
    this.value = new KeptValue(types.get(0));
    this.by = new KeptValue(types.get(1));
    this.whole = types.get(1) == TSDataType.INT32 || types.get(1) == TSDataType.INT64;
    this.direction = direction;
  }

  static Aggregation greatest(List<TSDataType> types, Attributes attributes)
      throws StatusException {
    return of(types, attributes, 1);
  }

  static Aggregation least(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, -1);
  }

  private static Aggregation of(List<TSDataType> types, Attributes attributes, int direction)
      throws StatusException {
    Arguments.require(2, types, attributes);
    Arguments.requireNumber(types.get(1), attributes);
    return new Aggregation(types.get(0), () -> new GreatestBy(types, direction));
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      boolean counts =
          !arguments[1].isNull(row) && (whole || !Double.isNaN(arguments[1].getDouble(row)));
      if (counts && better(arguments[1], row, times.getLong(row))) {
        timeMs = times.getLong(row);
        by.keep(arguments[1], row);
        value.keep(arguments[0], row);
      }
    }
  }

  private boolean better(Column candidate, int row, long atMs) {
    if (by.empty()) {
      return true;
    }
    int order =
        whole
            ? Long.compare(candidate.getLong(row), by.column().getLong(0))
            : Double.compare(candidate.getDouble(row), by.column().getDouble(0));
    return order == direction || order == 0 && atMs < timeMs;
  }

  @Override
  public void merge(Accumulator other) {
    GreatestBy that = (GreatestBy) other;
    if (!that.by.empty() && better(that.by.column(), 0, that.timeMs)) {
      timeMs = that.timeMs;
      by.keep(that.by);
      value.keep(that.value);
    }
  }

  @Override
  public void write(ColumnBuilder results) {
    value.write(results);
  }
}
