package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.Order;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.time.TimeContext;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.apache.tsfile.enums.TSDataType;

/** Converts a constant to the type of the value that it is compared or combined with. */
final class ComparedConstants {
  private static final int DECIMAL_CHARS_MAX = 100;

  private ComparedConstants() {}

  /**
   * Converts the right side of {@code other comparison operand}.
   *
   * @param compiled the operand without a conversion, which is returned if none is needed
   */
  static ColumnExpression beside(
      ColumnExpression other,
      Comparison comparison,
      Expression operand,
      ColumnExpression compiled,
      TimeBase timeBase)
      throws StatusException {
    if (!(operand instanceof Expression.Constant constant
        && constant.value() instanceof Literal.Number number)) {
      return temporal(other.type(), operand, compiled, timeBase);
    }
    if (other.holdsIntegers() || Order.integer(other.type())) {
      return compiled.type() == TSDataType.DOUBLE
          ? integerBound(comparison, number, compiled)
          : compiled;
    }
    // The constant is rounded as it would have been when it was written to the series.
    if (other.type() == TSDataType.FLOAT) {
      double kept = Float.parseFloat(number.text());
      return Double.isInfinite(kept) ? compiled : Constant.of(kept);
    }
    return other.type() == TSDataType.DOUBLE
        ? Constant.of(Double.parseDouble(number.text()))
        : compiled;
  }

  /** Reads a constant as a DATE or TIMESTAMP if that is the type of the other value. */
  static ColumnExpression temporal(
      TSDataType other, Expression operand, ColumnExpression compiled, TimeBase timeBase)
      throws StatusException {
    Literal literal = operand instanceof Expression.Constant constant ? constant.value() : null;
    if (other == TSDataType.DATE
        && (literal instanceof Literal.Text || literal instanceof Literal.Time)) {
      return Constant.ofDate(Constants.day(literal, timeBase));
    }
    if (other == TSDataType.TIMESTAMP && literal instanceof Literal.Text text) {
      return Constant.ofTimestamp(
          new TimeContext(timeBase, 0)
              .date(text.value())
              .orElseThrow(
                  () ->
                      new StatusException(
                          StatusCode.SEMANTIC_ERROR,
                          new TimeContext(timeBase, 0).noDate(text.value()))));
    }
    if (other == TSDataType.TIMESTAMP
        && compiled instanceof Constant number
        && number.type() == TSDataType.INT64) {
      return Constant.ofTimestamp(number.value().getLong(0));
    }
    return compiled;
  }

  /** Replaces a decimal number that is too large for a DOUBLE by an equivalent integer. */
  private static ColumnExpression integerBound(
      Comparison comparison, Literal.Number number, ColumnExpression compiled) {
    double size = Math.abs(Double.parseDouble(number.text()));
    if (!(size >= 0x1p53 && size <= 0x1p63) || number.text().length() > DECIMAL_CHARS_MAX) {
      return compiled;
    }
    RoundingMode rounding =
        switch (comparison) {
          case GREATER, LESS_OR_EQUAL -> RoundingMode.FLOOR;
          case LESS, GREATER_OR_EQUAL -> RoundingMode.CEILING;
          case EQUAL, NOT_EQUAL -> RoundingMode.DOWN;
        };
    BigDecimal value = new BigDecimal(number.text());
    BigDecimal bound = value.setScale(0, rounding);
    if (rounding == RoundingMode.DOWN && bound.compareTo(value) != 0) {
      return Constant.of(Double.NaN); // equal to nothing
    }
    return bound.toBigInteger().bitLength() < Long.SIZE
        ? Constant.of(bound.longValue())
        : Constant.of(Math.copySign(Math.nextUp(size), value.signum()));
  }
}
