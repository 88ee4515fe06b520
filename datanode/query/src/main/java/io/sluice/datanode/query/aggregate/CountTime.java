package io.sluice.datanode.query.aggregate;

import io.sluice.sql.expression.Expression;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/** {@code count_time(*)}: the number of rows in which any of the series has a value. */
public final class CountTime implements Accumulator {
  private long count;

  private CountTime() {}

  /**
   * Whether an expression is a call of this function, which takes all series of its path at once.
   */
  public static boolean is(Expression expression) {
    return expression instanceof Expression.Call call && call.name().equalsIgnoreCase("count_time");
  }

  static Aggregation aggregation() {
    return new Aggregation(TSDataType.INT64, CountTime::new);
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    for (int row = from; row < to; row++) {
      for (Column values : arguments) {
        if (!values.isNull(row)) {
          count++;
          break;
        }
      }
    }
  }

  @Override
  public void merge(Accumulator other) {
    count += ((CountTime) other).count;
  }

  @Override
  public void write(ColumnBuilder results) {
    results.writeLong(count);
  }
}
