package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Order;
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

  private final KeptValue by;
  private long timeMs;

  private GreatestBy(List<TSDataType> types, int direction) {
    this.value = new KeptValue(types.get(0));
    this.by = new KeptValue(types.get(1));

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
    TSDataType by = types.get(1);
    if (by == TSDataType.BOOLEAN || by == TSDataType.TEXT || by == TSDataType.BLOB) {
      throw attributes.refusal(
          "takes numbers, STRING, DATE or TIMESTAMP as its second argument, not " + by);
    }
    return new Aggregation(types.get(0), () -> new GreatestBy(types, direction));
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    boolean fraction = Order.within(arguments[1].getDataType()) == Order.FRACTION;
    for (int row = from; row < to; row++) {
      boolean counts =
          !arguments[1].isNull(row) && (!fraction || !Double.isNaN(arguments[1].getDouble(row)));
      if (counts && better(arguments[1], row, times.getLong(row))) {
        timeMs = times.getLong(row);
        by.keep(arguments[1], row);
        value.keep(arguments[0], row);
      }
    }
  }

  private boolean better(Column candidate, int row, long atMs) throws StatusException {
    if (by.empty()) {
      return true;
    }
    // GROUP BY LEVEL may combine series of different types.
    Order values = Order.between(candidate.getDataType(), by.column().getDataType());
    if (values == null) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "max_by and min_by cannot compare STRING with other types in one group");
    }
    int order = Integer.signum(values.of(candidate, row, by.column(), 0));
    return order == direction || order == 0 && atMs < timeMs;
  }

  @Override
  public void merge(Accumulator other) throws StatusException {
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

  @Override
  public void discard() {
    value.discard();
    by.discard();
  }
}
