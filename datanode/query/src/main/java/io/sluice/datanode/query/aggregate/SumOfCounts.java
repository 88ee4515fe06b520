package io.sluice.datanode.query.aggregate;

import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;

/** {@code count} of what was counted in parts. */
final class SumOfCounts implements Accumulator {
  private long count;

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      count += arguments[0].isNull(row) ? 0 : arguments[0].getLong(row);
    }
  }

  @Override
  public void merge(Accumulator other) {
    count += ((SumOfCounts) other).count;
  }

  @Override
  public void write(ColumnBuilder results) {
    results.writeLong(count);
  }
}
