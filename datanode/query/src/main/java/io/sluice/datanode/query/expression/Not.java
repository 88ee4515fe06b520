package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/** NOT; missing if its operand is. */
public record Not(ColumnExpression value) implements ColumnExpression {
  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = value.evaluate(rows);
    boolean[] values = new boolean[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(values.length, column);
    for (int row = 0; row < values.length; row++) {
      values[row] = !missing[row] && !column.getBoolean(row);
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }
}
