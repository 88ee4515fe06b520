package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.ExactNumbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongUnaryOperator;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * {@code floor}, {@code ceil} and {@code round}: a DOUBLE, computed without rounding integers
 * first.
 */
record Rounding(ColumnExpression number, LongUnaryOperator ofLong, DoubleUnaryOperator ofDouble)
    implements ColumnExpression {
  /** Rounding to more places before the point than this turns every INT64 into 0. */
  private static final int LONG_DIGITS = 20;

  /** A function that leaves whole numbers unchanged. */
  static ScalarFunction of(DoubleUnaryOperator function) {
    return (arguments, attributes) -> {
      Arguments.requireNumber(arguments, attributes);
      return new Rounding(arguments.get(0), value -> value, function);
    };
  }

  /** {@code round(x, places)}; half goes to the even neighbor. */
  static ColumnExpression toPlaces(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    double places = attributes.number("places", attributes.number(Attributes.SECOND, 0));
    double unit = Math.pow(10, places);
    int scale = (int) Math.max(places, -LONG_DIGITS);
    return new Rounding(
        arguments.get(0),
        value ->
            scale >= 0
                ? value
                : BigDecimal.valueOf(value)
                    .setScale(scale, RoundingMode.HALF_EVEN)
                    .longValueExact(),
        value -> Math.rint(value * unit) / unit);
  }

  @Override
  public TSDataType type() {
    return TSDataType.DOUBLE;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    return exactly(rows).toColumn();
  }

  @Override
  public boolean holdsIntegers() {
    return number.holdsIntegers();
  }

  @Override
  public ExactNumbers exactly(TsBlock rows) throws StatusException {
    return number.exactly(rows).map(ofLong, ofDouble);
  }
}
