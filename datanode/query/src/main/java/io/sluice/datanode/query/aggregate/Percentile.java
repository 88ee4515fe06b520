package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code median} and {@code percentile}, computed exactly. Of points, the result is interpolated
 * between the two nearest. Of held values, it is the least value that was not exceeded for the
 * given share of the time.
 */
public final class Percentile implements Accumulator {
  /** Keeps 0.7 * 10 from counting as more than 7. */
  private static final double ROUNDING = 1 - 0x1p-51;

  private final double rank;
  private final boolean interpolates;
  private final WeightedValues values;

  private Percentile(double rank, boolean interpolates) {
    this.rank = rank;
    this.interpolates = interpolates;
    this.values = new WeightedValues();
  }

  /** Binds either function. The rows of held values have their weights as a second argument. */
  public static Aggregation of(List<TSDataType> types, Attributes attributes, boolean held)
      throws StatusException {
    Arguments.require(1, types, attributes);
    Arguments.requireNumber(types.get(0), attributes);
    boolean median = attributes.function().equalsIgnoreCase("median");
    if (median && !attributes.byKey().isEmpty()) {
      throw attributes.refusal("takes only a series. For another rank, use percentile.");
    }
    attributes.requireOnly(List.of("rank"));
    double rank = attributes.number("rank", median ? 0.5 : Double.NaN);
    if (!(rank >= 0 && rank <= 1)) {
      throw attributes.refusal("requires a rank from 0 to 1, as in percentile(x, 0.95)");
    }
    return new Aggregation(TSDataType.DOUBLE, () -> new Percentile(rank, !held));
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    for (int row = from; row < to; row++) {
      if (!arguments[0].isNull(row) && !Double.isNaN(arguments[0].getDouble(row))) {
        values.add(arguments[0].getDouble(row), (double) Weights.of(arguments, row));
      }
    }
  }

  @Override
  public void merge(Accumulator other) throws StatusException {
    values.addAll(((Percentile) other).values);
  }

  @Override
  public void write(ColumnBuilder results) {
    double[] sorted = values.sorted();
    if (sorted.length == 0) {
      results.appendNull();
      return;
    }
    double total = Arrays.stream(sorted).map(values::weightOf).sum();
    if (!interpolates) {
      results.writeDouble(reaching(sorted, rank * total * ROUNDING));
      return;
    }
    double position = rank * (total - 1);
    double lower = reaching(sorted, Math.floor(position) + 1);
    double upper = reaching(sorted, Math.ceil(position) + 1);
    double fraction = position - Math.floor(position);
    results.writeDouble(lower == upper ? lower : lower * (1 - fraction) + upper * fraction);
  }

  /** Returns the first value at which the sum of the weights reaches a limit. */
  private double reaching(double[] sorted, double limit) {
    double weight = 0;
    for (double value : sorted) {
      weight += values.weightOf(value);
      if (weight >= limit) {
        return value;
      }
    }
    return sorted[sorted.length - 1];
  }

  @Override
  public void discard() {
    values.clear();
  }
}
