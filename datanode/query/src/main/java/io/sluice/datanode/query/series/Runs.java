package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Order;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code zero_count}, {@code non_zero_duration} and the like: a point for each run of consecutive
 * values that are all 0, or all other than 0, with their number or duration. False counts as 0.
 */
final class Runs implements SeriesTransform {
  private final TSDataType type;
  private final boolean ofZeros;
  private final boolean duration;
  private final long least;
  private final long most;
  private long count;
  private long firstMs;
  private long lastMs;

  private Runs(TSDataType type, boolean ofZeros, boolean duration, long least, long most) {
    this.type = type;
    this.ofZeros = ofZeros;
    this.duration = duration;
    this.least = least;
    this.most = most;
  }

  /**
   * @param duration of the runs is answered, in milliseconds; else the number of their points
   */
  static SeriesFunction of(boolean ofZeros, boolean duration) {
    return (type, attributes) -> {
      if (!Order.numeric(type) && type != TSDataType.BOOLEAN) {
        throw attributes.refusal("takes numbers and BOOLEAN, not " + type);
      }
      long smallest = duration ? 0 : 1;
      long least = attributes.whole("min", smallest);
      long most = attributes.whole("max", Long.MAX_VALUE);
      check(least >= smallest, "min can not be smaller than " + smallest + ".", attributes);
      check(most >= least, "max can not be smaller than min.", attributes);
      return new Runs(type, ofZeros, duration, least, most);
    };
  }

  private static void check(boolean holds, String why, Attributes attributes)
      throws StatusException {
    if (!holds) {
      throw attributes.refusal(why);
    }
  }

  @Override
  public TSDataType type() {
    return TSDataType.INT64;
  }

  @Override
  public void take(long timeMs, Column values, int row, NewPoints made) {
    boolean zero =
        type == TSDataType.BOOLEAN ? !values.getBoolean(row) : values.getDouble(row) == 0;
    if (zero != ofZeros) {
      end(made);
      return;
    }
    firstMs = count == 0 ? timeMs : firstMs;
    lastMs = timeMs;
    count++;
  }

  @Override
  public void end(NewPoints made) {
    long result = duration ? lastMs - firstMs : count;
    if (count > 0 && result >= least && result <= most) {
      made.at(firstMs).writeLong(result);
    }
    count = 0;
  }
}
