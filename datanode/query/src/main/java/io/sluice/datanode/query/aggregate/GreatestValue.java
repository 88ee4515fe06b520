package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Order;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code max_value}, {@code min_value} and {@code extreme}, the value farthest from 0, of which the
 * positive wins. NaN is the result only when there is nothing else.
 */
final class GreatestValue implements Accumulator {
  private final KeptValue value;
  private final Rank rank;

  /** Whether a value replaces the present one. */
  @FunctionalInterface
  private interface Rank {
    boolean better(Column a, int rowOfA, Column b, int rowOfB);
  }

  private GreatestValue(TSDataType type, Rank rank) {
    this.value = new KeptValue(type);
    this.rank = rank;
  }

  static Aggregation greatest(List<TSDataType> types, Attributes attributes)
      throws StatusException {
    return of(types, attributes, true, types.isEmpty() ? null : greater(types.get(0)));
  }

  static Aggregation least(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, true, types.isEmpty() ? null : less(types.get(0)));
  }

  static Aggregation extreme(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, false, types.isEmpty() ? null : farther(types.get(0)));
  }

  private static Aggregation of(
      List<TSDataType> types, Attributes attributes, boolean anyOrdered, Rank rank)
      throws StatusException {
    Arguments.require(1, types, attributes);
    TSDataType type = types.get(0);
    boolean ordered =
        type == TSDataType.TIMESTAMP || type == TSDataType.DATE || type == TSDataType.STRING;
    if (!anyOrdered || !ordered) {
      Sum.requireNumber(types, attributes);
    }
    return new Aggregation(type, () -> new GreatestValue(type, rank));
  }

  private static boolean fraction(TSDataType type) {
    return type == TSDataType.FLOAT || type == TSDataType.DOUBLE;
  }

  /** The order by value. NaN never replaces a number, and any number replaces NaN. */
  private static Rank greater(TSDataType type) {
    if (type == TSDataType.STRING) {
      return (a, i, b, j) -> Order.TEXT.of(a, i, b, j) > 0;
    }
    return fraction(type)
        ? (a, i, b, j) -> a.getDouble(i) > b.getDouble(j) || gives(a.getDouble(i), b.getDouble(j))
        : (a, i, b, j) -> a.getLong(i) > b.getLong(j);
  }

  private static Rank less(TSDataType type) {
    if (type == TSDataType.STRING) {
      return (a, i, b, j) -> Order.TEXT.of(a, i, b, j) < 0;
    }
    return fraction(type)
        ? (a, i, b, j) -> a.getDouble(i) < b.getDouble(j) || gives(a.getDouble(i), b.getDouble(j))
        : (a, i, b, j) -> a.getLong(i) < b.getLong(j);
  }

  private static boolean gives(double to, double value) {
    return Double.isNaN(value) && !Double.isNaN(to);
  }

  private static Rank farther(TSDataType type) {
    if (fraction(type)) {
      return (a, i, b, j) -> {
        double one = a.getDouble(i);
        double other = b.getDouble(j);
        return Math.abs(one) > Math.abs(other) || one == -other && one > 0 || gives(one, other);
      };
    }
    // Compares negative absolute values, since |-2^63| exceeds the range of long.
    return (a, i, b, j) -> {
      long one = a.getLong(i);
      long other = b.getLong(j);
      long order = Long.compare(-Math.abs(other), -Math.abs(one));
      return order > 0 || order == 0 && one > other;
    };
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    Column values = arguments[0];
    int best = -1;
    for (int row = from; row < to; row++) {
      if (!values.isNull(row) && (best < 0 || rank.better(values, row, values, best))) {
        best = row;
      }
    }
    if (best >= 0 && (value.empty() || rank.better(values, best, value.column(), 0))) {
      value.keep(values, best);
    }
  }

  @Override
  public void merge(Accumulator other) throws StatusException {
    KeptValue that = ((GreatestValue) other).value;
    if (!that.empty() && (value.empty() || rank.better(that.column(), 0, value.column(), 0))) {
      value.keep(that);
    }
  }

  @Override
  public void write(ColumnBuilder results) {
    value.write(results);
  }

  @Override
  public void discard() {
    value.discard();
  }
}
