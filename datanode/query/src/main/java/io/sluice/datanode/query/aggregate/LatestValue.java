package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** {@code first_value} and {@code last_value}, by time. */
final class LatestValue implements Accumulator {
  private final KeptValue value;

  /** 1 for the last value, -1 for the first. */
  private final int direction;

  private long timeMs;

  private LatestValue(TSDataType type, int direction) {
    this.value = new KeptValue(type);
    this.direction = direction;
  }

  static Aggregation first(List<TSDataType> types, Attributes attributes) throws StatusException {
    Arguments.require(1, types, attributes);
    return new Aggregation(types.get(0), () -> new LatestValue(types.get(0), -1));
  }

  static Aggregation last(List<TSDataType> types, Attributes attributes) throws StatusException {
    Arguments.require(1, types, attributes);
    return new Aggregation(types.get(0), () -> new LatestValue(types.get(0), 1));
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    int best = -1;
    for (int row = from; row < to; row++) {
      if (!arguments[0].isNull(row)
          && (best < 0 || later(times.getLong(row), times.getLong(best)))) {
        best = row;
      }
    }
    if (best >= 0 && (value.empty() || later(times.getLong(best), timeMs))) {
      timeMs = times.getLong(best);
      value.keep(arguments[0], best);
    }
  }

  private boolean later(long one, long other) {
    return Long.compare(one, other) == direction;
  }

  @Override
  public void merge(Accumulator other) throws StatusException {
    LatestValue that = (LatestValue) other;
    if (!that.value.empty() && (value.empty() || later(that.timeMs, timeMs))) {
      timeMs = that.timeMs;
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
  }
}
