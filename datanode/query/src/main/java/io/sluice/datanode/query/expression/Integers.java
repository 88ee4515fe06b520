package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.ArithmeticOperator;
import io.sluice.sql.expression.Comparison;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The values of an integer expression for one block. They are computed as 64-bit integers, because
 * a DOUBLE rounds those above 2^53. A row that overflows or divides by zero has only a DOUBLE.
 */
final class Integers {
  private final boolean[] missing;
  private final boolean[] exact;
  private final long[] longs;
  private final double[] doubles;

  private Integers(Column column, int rows) {
    missing = Nulls.ofAny(rows, column);
    exact = new boolean[rows];
    longs = new long[rows];
    doubles = new double[rows];
    for (int row = 0; row < rows; row++) {
      if (!missing[row]) {
        exact[row] = true;
        longs[row] = column.getLong(row);
        doubles[row] = (double) longs[row];
      }
    }
  }

  /** Whether an expression is an integer, or combines integers without a division. */
  static boolean canHold(ColumnExpression expression) {
    if (expression instanceof Arithmetic arithmetic) {
      return arithmetic.operator() != ArithmeticOperator.DIVIDE
          && canHold(arithmetic.left())
          && canHold(arithmetic.right());
    }
    return switch (expression.type()) {
      case INT32, INT64, TIMESTAMP -> true;
      default -> false;
    };
  }

  /** Evaluates an expression for which {@link #canHold} is true. */
  static Integers of(ColumnExpression expression, TsBlock rows) throws StatusException {
    if (!(expression instanceof Arithmetic arithmetic)) {
      return new Integers(expression.evaluate(rows), rows.getPositionCount());
    }
    Integers result = of(arithmetic.left(), rows);
    Integers right = of(arithmetic.right(), rows);
    for (int row = 0; row < rows.getPositionCount(); row++) {
      result.missing[row] |= right.missing[row];
      if (!result.missing[row]) {
        result.apply(arithmetic, right, row);
      }
    }
    return result;
  }

  private void apply(Arithmetic arithmetic, Integers right, int row) {
    long a = longs[row];
    long b = right.longs[row];
    double approximate = arithmetic.of(doubles[row], right.doubles[row]);
    longs[row] =
        switch (arithmetic.operator()) {
          case ADD -> a + b;
          case SUBTRACT -> a - b;
          case MULTIPLY -> a * b;
          case REMAINDER -> b == 0 ? 0 : a % b;
          case DIVIDE -> throw new IllegalArgumentException("a quotient is not an integer");
        };
    // An overflow is off by a multiple of 2^64, a rounding by far less, and NaN compares false.
    boolean fits =
        arithmetic.operator() == ArithmeticOperator.REMAINDER
            ? b != 0
            : Math.abs(approximate - (double) longs[row]) < 0x1p63;
    exact[row] &= right.exact[row] && fits;
    // A result of -0.0 keeps its sign.
    boolean zero = approximate == 0 && longs[row] == 0;
    doubles[row] = exact[row] && !zero ? (double) longs[row] : approximate;
  }

  boolean[] missing() {
    return missing;
  }

  double[] doubles() {
    return doubles;
  }

  /** Whether a comparison with another expression holds in a row that both have. */
  boolean holds(Comparison comparison, Integers other, int row) {
    if (exact[row] && other.exact[row]) {
      return comparison.holds(Long.compare(longs[row], other.longs[row]));
    }
    return Order.holds(comparison, doubles[row], other.doubles[row]);
  }
}
