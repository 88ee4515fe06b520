package io.sluice.datanode.query.expression;

import io.sluice.sql.expression.ArithmeticOperator;
import io.sluice.sql.expression.Comparison;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongUnaryOperator;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.column.DoubleColumn;

/**
 * The values of a numeric expression for one block, with whole numbers kept as 64-bit integers,
 * because a DOUBLE rounds those above 2^53. Any other value has only its DOUBLE.
 */
public final class ExactNumbers {
  private static final long DOUBLE_EXACT_MAX = 1L << 53;

  private final boolean[] missing;
  private final boolean[] whole;
  private final long[] longs;
  private final double[] doubles;

  /** Creates numbers that are all missing. */
  ExactNumbers(int rows) {
    missing = new boolean[rows];
    whole = new boolean[rows];
    longs = new long[rows];
    doubles = new double[rows];
    Arrays.fill(missing, true);
  }

  static ExactNumbers of(Column column, TSDataType type, int rows) {
    ExactNumbers numbers = new ExactNumbers(rows);
    boolean integers = Order.integer(type);
    for (int row = 0; row < rows; row++) {
      if (column.isNull(row)) {
        continue;
      }
      if (integers) {
        numbers.setLong(row, column.getLong(row));
      } else {
        numbers.setDouble(row, column.getDouble(row));
      }
    }
    return numbers;
  }

  private void setLong(int row, long value) {
    missing[row] = false;
    whole[row] = true;
    longs[row] = value;
    doubles[row] = (double) value;
  }

  private void setDouble(int row, double value) {
    missing[row] = false;
    whole[row] = value == Math.rint(value) && value >= -0x1p63 && value < 0x1p63;
    longs[row] = (long) value;
    doubles[row] = value;
  }

  /** Sets a result that is known to be an integer. The approximation supplies the sign of zero. */
  private void setResult(int row, long value, double approximate) {
    if (value == 0 && approximate == 0) {
      setDouble(row, approximate);
    } else {
      setLong(row, value);
    }
  }

  /** Makes each NaN missing. */
  ExactNumbers withoutNan() {
    for (int row = 0; row < missing.length; row++) {
      missing[row] |= Double.isNaN(doubles[row]);
    }
    return this;
  }

  void copy(int row, ExactNumbers source, int sourceRow) {
    missing[row] = source.missing[sourceRow];
    whole[row] = source.whole[sourceRow];
    longs[row] = source.longs[sourceRow];
    doubles[row] = source.doubles[sourceRow];
  }

  /**
   * Replaces each value by a function of it.
   *
   * @param ofLong the function for whole numbers; throws {@link ArithmeticException} on overflow
   */
  public ExactNumbers map(LongUnaryOperator ofLong, DoubleUnaryOperator ofDouble) {
    for (int row = 0; row < missing.length; row++) {
      if (missing[row]) {
        continue;
      }
      double approximate = ofDouble.applyAsDouble(doubles[row]);
      try {
        if (whole[row]) {
          setResult(row, ofLong.applyAsLong(longs[row]), approximate);
        } else {
          setDouble(row, approximate);
        }
      } catch (ArithmeticException overflow) {
        setDouble(row, approximate);
      }
    }
    return this;
  }

  /** Replaces each value by the result of an operation with the same row of {@code right}. */
  ExactNumbers apply(Arithmetic arithmetic, ExactNumbers right) {
    for (int row = 0; row < missing.length; row++) {
      missing[row] |= right.missing[row];
      if (!missing[row]) {
        apply(arithmetic, right, row);
      }
    }
    return this;
  }

  private void apply(Arithmetic arithmetic, ExactNumbers right, int row) {
    double approximate = arithmetic.of(doubles[row], right.doubles[row]);
    if (!Double.isFinite(approximate) || !Double.isFinite(right.doubles[row])) {
      setDouble(row, approximate);
      return;
    }
    if (whole[row] && right.whole[row]) {
      long a = longs[row];
      long b = right.longs[row];
      long result = ofLongs(arithmetic.operator(), a, b);
      // An overflow is off by a multiple of 2^64, and a rounding by far less.
      boolean fits =
          switch (arithmetic.operator()) {
            case REMAINDER -> true;
            case DIVIDE -> a % b == 0 && !(a == Long.MIN_VALUE && b == -1);
            default -> Math.abs(approximate - (double) result) < 0x1p63;
          };
      if (fits) {
        setResult(row, result, approximate);
        return;
      }
    }
    setDouble(
        row,
        rounded(row) || right.rounded(row)
            ? ofDecimals(arithmetic.operator(), decimal(row), right.decimal(row)).doubleValue()
            : approximate);
  }

  private static long ofLongs(ArithmeticOperator operator, long a, long b) {
    return switch (operator) {
      case ADD -> a + b;
      case SUBTRACT -> a - b;
      case MULTIPLY -> a * b;
      case DIVIDE -> a / b;
      case REMAINDER -> a % b;
    };
  }

  private static BigDecimal ofDecimals(ArithmeticOperator operator, BigDecimal a, BigDecimal b) {
    return switch (operator) {
      case ADD -> a.add(b);
      case SUBTRACT -> a.subtract(b);
      case MULTIPLY -> a.multiply(b);
      case DIVIDE -> a.divide(b, MathContext.DECIMAL128);
      case REMAINDER -> a.remainder(b);
    };
  }

  /** Whether the DOUBLE of a row may differ from its integer. */
  private boolean rounded(int row) {
    return whole[row] && (longs[row] > DOUBLE_EXACT_MAX || longs[row] < -DOUBLE_EXACT_MAX);
  }

  private BigDecimal decimal(int row) {
    return whole[row] ? BigDecimal.valueOf(longs[row]) : new BigDecimal(doubles[row]);
  }

  public boolean isNull(int row) {
    return missing[row];
  }

  /** Whether a row that is not null is a whole number within the range of INT64. */
  public boolean isLong(int row) {
    return whole[row];
  }

  public long getLong(int row) {
    return longs[row];
  }

  /** Returns the values rounded to DOUBLE. */
  public Column toColumn() {
    return new DoubleColumn(missing.length, Nulls.orNone(missing), doubles);
  }

  /** Whether a comparison with other numbers holds in a row that both have. */
  public boolean holds(Comparison comparison, ExactNumbers other, int row) {
    if (whole[row] && other.whole[row]) {
      return comparison.holds(Long.compare(longs[row], other.longs[row]));
    }
    if (whole[row] != other.whole[row] && doubles[row] == other.doubles[row]) {
      // The largest integers are rounded to 2^63, which is greater than all of them.
      return comparison.holds(whole[row] ? -1 : 1);
    }
    return Order.holds(comparison, doubles[row], other.doubles[row]);
  }
}
