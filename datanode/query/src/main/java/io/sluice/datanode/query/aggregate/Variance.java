package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Order;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code variance}, {@code stddev} and their forms: of a sample, divided by one less than the
 * number of values, or of all there are. Takes values in one at a time (Welford) and joins parts
 * (Chan et al.), since a difference of large sums would lose the digits that count.
 */
final class Variance implements Accumulator {
  private final boolean sample;
  private final boolean root;
  private double count;

  /** Subtracted from all values, so that large integers keep their last digits. */
  private long origin;

  private double mean;

  /** Of the squared distances from the mean. */
  private double sum;

  private Variance(boolean sample, boolean root) {
    this.sample = sample;
    this.root = root;
  }

  static AggregateFunction of(boolean sample, boolean root) {
    return (types, attributes) -> of(types, attributes, sample, root);
  }

  private static Aggregation of(
      List<TSDataType> types, Attributes attributes, boolean sample, boolean root)
      throws StatusException {
    Arguments.require(1, types, attributes);
    Arguments.requireNumber(types.get(0), attributes);
    // Series differ in their means, so it loses fewer digits to take each alone and then join them.
    return new Aggregation(TSDataType.DOUBLE, () -> new Variance(sample, root), true);
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    Column values = arguments[0];
    boolean whole = Order.integer(values.getDataType());
    for (int row = from; row < to; row++) {
      if (!values.isNull(row)) {
        if (whole && count == 0 && values.getLong(row) != (int) values.getLong(row)) {
          origin = values.getLong(row);
        }
        double value =
            whole
                ? Order.difference(values.getLong(row), origin)
                : values.getDouble(row) - (double) origin;
        double distance = value - mean;
        double weight = (double) Weights.of(arguments, row);
        count += weight;
        mean += distance / (count / weight);
        sum += weight * distance * (value - mean);
      }
    }
  }

  @Override
  public void merge(Accumulator other) {
    Variance that = (Variance) other;
    if (that.count == 0) {
      return;
    }
    if (count == 0) {
      // As it is: the formula below would round, and overflow where the mean is large.
      count = that.count;
      origin = that.origin;
      mean = that.mean;
      sum = that.sum;
      return;
    }
    double both = count + that.count;
    double distance = Order.difference(that.origin, origin) + (that.mean - mean);
    sum = sum + that.sum + distance * distance * that.count * count / both;
    mean += distance * that.count / both;
    count = both;
  }

  @Override
  public void write(ColumnBuilder results) {
    double divisor = sample ? count - 1 : count;
    if (divisor <= 0) {
      results.appendNull();
    } else {
      results.writeDouble(root ? Math.sqrt(sum / divisor) : sum / divisor);
    }
  }
}
