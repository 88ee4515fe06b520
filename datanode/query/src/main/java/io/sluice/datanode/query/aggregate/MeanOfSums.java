package io.sluice.datanode.query.aggregate;

import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;

/** {@code avg} of what was summed up and counted in parts. */
final class MeanOfSums implements Accumulator {
  private double sum;
  private double count;

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      if (!arguments[0].isNull(row)) {
        sum += arguments[0].getDouble(row);
        count += arguments[1].getDouble(row);
      }
    }
  }

  @Override
  public void merge(Accumulator other) {
    sum += ((MeanOfSums) other).sum;
    count += ((MeanOfSums) other).count;
  }

  @Override
  public void write(ColumnBuilder results) {
    if (count == 0) {
      results.appendNull();
    } else {
      results.writeDouble(sum / count);
    }
  }
}
