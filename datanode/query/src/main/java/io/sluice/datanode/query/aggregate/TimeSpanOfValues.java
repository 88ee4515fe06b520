package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** {@code min_time}, {@code max_time} and {@code time_duration}: when there are values. */
final class TimeSpanOfValues implements Accumulator {
  private final ToLongFunction<TimeSpanOfValues> result;
  private boolean empty = true;
  private long firstMs;
  private long lastMs;

  private TimeSpanOfValues(ToLongFunction<TimeSpanOfValues> result) {
    this.result = result;
  }

  static Aggregation first(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, span -> span.firstMs);
  }

  static Aggregation last(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, span -> span.lastMs);
  }

  static Aggregation length(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, span -> span.lastMs - span.firstMs);
  }

  private static Aggregation of(
      List<TSDataType> types, Attributes attributes, ToLongFunction<TimeSpanOfValues> result)
      throws StatusException {
    Arguments.require(1, types, attributes);
    return new Aggregation(TSDataType.INT64, () -> new TimeSpanOfValues(result));
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      if (!arguments[0].isNull(row)) {
        include(times.getLong(row), times.getLong(row));
      }
    }
  }

  private void include(long first, long last) {
    firstMs = empty ? first : Math.min(firstMs, first);
    lastMs = empty ? last : Math.max(lastMs, last);
    empty = false;
  }

  @Override
  public void merge(Accumulator other) {
    TimeSpanOfValues that = (TimeSpanOfValues) other;
    if (!that.empty) {
      include(that.firstMs, that.lastMs);
    }
  }

  @Override
  public void write(ColumnBuilder results) {
    if (empty) {
      results.appendNull();
    } else {
      results.writeLong(result.applyAsLong(this));
    }
  }
}
