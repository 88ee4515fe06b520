package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.ArithmeticOperator;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.DoubleColumn;

/** Two numbers; a DOUBLE whatever they are, so that nothing overflows and 1 / 2 is a half. */
public record Arithmetic(ColumnExpression left, ArithmeticOperator operator, ColumnExpression right)
    implements ColumnExpression {
  @Override
  public TSDataType type() {
    return TSDataType.DOUBLE;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    if (holdsIntegers()) {
      return exactly(rows).toColumn();
    }
    Column a = left.evaluate(rows);
    Column b = right.evaluate(rows);
    double[] values = new double[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(values.length, a, b);
    for (int row = 0; row < values.length; row++) {
      if (!missing[row]) {
        values[row] = of(a.getDouble(row), b.getDouble(row));
      }
    }
    return new DoubleColumn(values.length, Nulls.orNone(missing), values);
  }

  @Override
  public boolean holdsIntegers() {
    return left.holdsIntegers() || right.holdsIntegers();
  }

  @Override
  public ExactNumbers exactly(TsBlock rows) throws StatusException {
    return left.exactly(rows).apply(this, right.exactly(rows));
  }

  double of(double a, double b) {
    return switch (operator) {
      case ADD -> a + b;
      case SUBTRACT -> a - b;
      case MULTIPLY -> a * b;
      case DIVIDE -> a / b;
      case REMAINDER -> a % b;
    };
  }
}
