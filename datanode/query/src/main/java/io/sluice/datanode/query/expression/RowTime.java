package io.sluice.datanode.query.expression;

import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.LongColumn;

/** The rows' time stamps as a column like any other. */
public record RowTime() implements ColumnExpression {
  @Override
  public TSDataType type() {
    return TSDataType.INT64;
  }

  @Override
  public Column evaluate(TsBlock rows) {
    long[] times = new long[rows.getPositionCount()];
    for (int row = 0; row < times.length; row++) {
      times[row] = rows.getTimeByIndex(row);
    }
    return new LongColumn(times.length, Optional.empty(), times);
  }
}
