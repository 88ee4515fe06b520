package io.sluice.datanode.query.expression;

import java.util.Optional;
import org.apache.tsfile.block.column.Column;

/** Finds the rows in which a result is missing because an operand is. */
public final class Nulls {
  private Nulls() {}

  /** True for the rows in which any column has no value. */
  public static boolean[] ofAny(int rows, Column... columns) {
    boolean[] missing = new boolean[rows];
    for (Column column : columns) {
      for (int row = 0; column.mayHaveNull() && row < rows; row++) {
        missing[row] |= column.isNull(row);
      }
    }
    return missing;
  }

  /** The form that columns expect: empty instead of an array without true. */
  public static Optional<boolean[]> orNone(boolean[] missing) {
    for (boolean one : missing) {
      if (one) {
        return Optional.of(missing);
      }
    }
    return Optional.empty();
  }
}
