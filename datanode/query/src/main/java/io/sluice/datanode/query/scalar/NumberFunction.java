package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Nulls;
import java.util.function.DoubleUnaryOperator;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.DoubleColumn;

/** A DOUBLE made of a number, as {@link Math} does it. */
record NumberFunction(ColumnExpression number, DoubleUnaryOperator function)
    implements ColumnExpression {
  static ScalarFunction of(DoubleUnaryOperator function) {
    return (arguments, attributes) -> {
      Arguments.requireNumber(arguments, attributes);
      return new NumberFunction(arguments.get(0), function);
    };
  }

  @Override
  public TSDataType type() {
    return TSDataType.DOUBLE;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = number.evaluate(rows);
    double[] values = new double[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(values.length, column);
    for (int row = 0; row < values.length; row++) {
      values[row] = missing[row] ? 0 : function.applyAsDouble(column.getDouble(row));
    }
    return new DoubleColumn(values.length, Nulls.orNone(missing), values);
  }
}
