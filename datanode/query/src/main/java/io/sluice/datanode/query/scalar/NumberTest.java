package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.ExactNumbers;
import io.sluice.datanode.query.expression.Nulls;
import io.sluice.sql.expression.Comparison;
import java.math.BigInteger;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/** {@code on_off} and {@code in_range}: compare a number with limits. */
record NumberTest(ColumnExpression number, Constant lower, Constant upper)
    implements ColumnExpression {
  static ColumnExpression atLeast(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    ColumnExpression number = arguments.get(0);
    return new NumberTest(
        number, limit(number, "threshold", attributes), Constant.of(Double.POSITIVE_INFINITY));
  }

  /** Both ends belong to the range. */
  static ColumnExpression within(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    ColumnExpression number = arguments.get(0);
    Constant lower = limit(number, "lower", attributes);
    Constant upper = limit(number, "upper", attributes);
    if (upper.value().getDouble(0) < lower.value().getDouble(0)) {
      throw attributes.refusal("Upper can not be smaller than lower.");
    }
    return new NumberTest(number, lower, upper);
  }

  private static Constant limit(ColumnExpression number, String key, Attributes attributes)
      throws StatusException {
    String text = attributes.require(key);
    boolean exact =
        number.holdsIntegers()
            && text.matches("[+-]?\\d{1,19}")
            && new BigInteger(text).bitLength() < Long.SIZE;
    return exact ? Constant.of(Long.parseLong(text)) : Constant.of(attributes.number(key, 0));
  }

  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    ExactNumbers numbers = number.exactly(rows);
    ExactNumbers least = lower.exactly(rows);
    ExactNumbers greatest = upper.exactly(rows);
    boolean[] values = new boolean[rows.getPositionCount()];
    boolean[] missing = new boolean[values.length];
    for (int row = 0; row < values.length; row++) {
      missing[row] = numbers.isNull(row);
      values[row] =
          !missing[row]
              && numbers.holds(Comparison.GREATER_OR_EQUAL, least, row)
              && numbers.holds(Comparison.LESS_OR_EQUAL, greatest, row);
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }
}
