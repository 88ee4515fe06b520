package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Nulls;
import java.util.List;
import java.util.function.DoublePredicate;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/** {@code on_off} and {@code in_range}: compare a number with limits. */
record NumberTest(ColumnExpression number, DoublePredicate test) implements ColumnExpression {
  static ColumnExpression atLeast(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    attributes.require("threshold");
    double threshold = attributes.number("threshold", 0);
    return new NumberTest(arguments.get(0), value -> value >= threshold);
  }

  /** Both ends belong to the range. */
  static ColumnExpression within(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    attributes.require("lower");
    attributes.require("upper");
    double lower = attributes.number("lower", 0);
    double upper = attributes.number("upper", 0);
    if (upper < lower) {
      throw attributes.refusal("Upper can not be smaller than lower.");
    }
    return new NumberTest(arguments.get(0), value -> value >= lower && value <= upper);
  }

  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = number.evaluate(rows);
    boolean[] values = new boolean[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(values.length, column);
    for (int row = 0; row < values.length; row++) {
      values[row] = !missing[row] && test.test(column.getDouble(row));
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }
}
