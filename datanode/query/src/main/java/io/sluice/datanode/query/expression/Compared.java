package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Comparison;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/**
 * {@code left < right} and the like.
 *
 * @param order fit for both sides' types
 */
public record Compared(
    ColumnExpression left, Comparison comparison, ColumnExpression right, Order order)
    implements ColumnExpression {
  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    if (order == Order.FRACTION && (left.holdsIntegers() || right.holdsIntegers())) {
      return compareIntegers(rows);
    }
    Column a = left.evaluate(rows);
    Column b = right.evaluate(rows);
    boolean[] values = new boolean[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(values.length, a, b);
    for (int row = 0; row < values.length; row++) {
      values[row] = !missing[row] && order.holds(comparison, a, b, row);
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }

  private Column compareIntegers(TsBlock rows) throws StatusException {
    ExactNumbers a = left.exactly(rows);
    ExactNumbers b = right.exactly(rows);
    boolean[] holds = new boolean[rows.getPositionCount()];
    boolean[] missing = new boolean[holds.length];
    for (int row = 0; row < holds.length; row++) {
      missing[row] = a.isNull(row) || b.isNull(row);
      holds[row] = !missing[row] && a.holds(comparison, b, row);
    }
    return new BooleanColumn(holds.length, Nulls.orNone(missing), holds);
  }
}
