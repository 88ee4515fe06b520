package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** {@code count}: rows with a value. */
final class Count implements Accumulator {
  private long count;

  static Aggregation of(List<TSDataType> types, Attributes attributes) throws StatusException {
    Arguments.require(1, types, attributes);
    return new Aggregation(TSDataType.INT64, Count::new);
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    Column values = arguments[0];
    if (!values.mayHaveNull()) {
      count += to - from;
      return;
    }
    for (int row = from; row < to; row++) {
      count += values.isNull(row) ? 0 : 1;
    }
  }

  @Override
  public void merge(Accumulator other) {
    count += ((Count) other).count;
  }

  @Override
  public void write(ColumnBuilder results) {
    results.writeLong(count);
  }
}
