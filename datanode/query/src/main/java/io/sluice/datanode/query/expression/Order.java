package io.sluice.datanode.query.expression;

import io.sluice.sql.expression.Comparison;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** Compares values of two columns without boxing, and says which types can be compared. */
public enum Order {
  WHOLE {
    @Override
    public int of(Column a, int rowOfA, Column b, int rowOfB) {
      return Long.compare(a.getLong(rowOfA), b.getLong(rowOfB));
    }

    @Override
    public double difference(Column a, int rowOfA, Column b, int rowOfB) {
      return difference(a.getLong(rowOfA), b.getLong(rowOfB));
    }
  },
  FRACTION {
    /** NaN stands behind all numbers, and 0.0 is -0.0. */
    @Override
    public int of(Column a, int rowOfA, Column b, int rowOfB) {
      double one = a.getDouble(rowOfA);
      double other = b.getDouble(rowOfB);
      return one == other ? 0 : Double.compare(one, other);
    }

    @Override
    boolean holds(Comparison comparison, Column a, Column b, int row) {
      return holds(comparison, a.getDouble(row), b.getDouble(row));
    }
  },
  TRUTH {
    @Override
    public int of(Column a, int rowOfA, Column b, int rowOfB) {
      return Boolean.compare(a.getBoolean(rowOfA), b.getBoolean(rowOfB));
    }
  },
  TEXT {
    @Override
    public int of(Column a, int rowOfA, Column b, int rowOfB) {
      return a.getBinary(rowOfA).compareTo(b.getBinary(rowOfB));
    }
  };

  /** Compares two values that are not missing, like a comparator. */
  public abstract int of(Column a, int rowOfA, Column b, int rowOfB);

  /** Subtracts two numbers that are not missing. */
  public double difference(Column a, int rowOfA, Column b, int rowOfB) {
    return a.getDouble(rowOfA) - b.getDouble(rowOfB);
  }

  /** Subtracts two integers and rounds only the result. */
  public static double difference(long a, long b) {
    long difference = a - b;
    boolean overflow = ((a ^ b) & (a ^ difference)) < 0;
    return overflow ? (double) a - (double) b : (double) difference;
  }

  boolean holds(Comparison comparison, Column a, Column b, int row) {
    return comparison.holds(of(a, row, b, row));
  }

  /** Whether a comparison holds. With NaN only {@code !=} does. */
  static boolean holds(Comparison comparison, double a, double b) {
    if (Double.isNaN(a) || Double.isNaN(b)) {
      return comparison == Comparison.NOT_EQUAL;
    }
    return comparison.holds(a == b ? 0 : Double.compare(a, b));
  }

  /** Returns a number or a boolean that is not missing. True is 1, and false is 0. */
  public static double number(Column values, int row) {
    if (values.getDataType() == TSDataType.BOOLEAN) {
      return values.getBoolean(row) ? 1 : 0;
    }
    return values.getDouble(row);
  }

  /** Whether values of the type can be calculated with. */
  public static boolean numeric(TSDataType type) {
    return switch (type) {
      case INT32, INT64, FLOAT, DOUBLE -> true;
      default -> false;
    };
  }

  /** Whether values of the type are integers in arithmetic. */
  public static boolean integer(TSDataType type) {
    return type == TSDataType.INT32 || type == TSDataType.INT64 || type == TSDataType.TIMESTAMP;
  }

  /** The order of values of one type. */
  public static Order within(TSDataType type) {
    return switch (type) {
      case INT32, INT64, TIMESTAMP, DATE -> WHOLE;
      case FLOAT, DOUBLE -> FRACTION;
      case BOOLEAN -> TRUTH;
      default -> TEXT;
    };
  }

  /** Null when values of these types cannot be compared. */
  public static Order between(TSDataType a, TSDataType b) {
    if (a == TSDataType.DATE
        || b == TSDataType.DATE
        || a == TSDataType.BLOB
        || b == TSDataType.BLOB) {
      return a == b ? within(a) : null;
    }
    Order one = within(a);
    Order other = within(b);
    if (one == other) {
      return one;
    }
    boolean numbers = one != TRUTH && one != TEXT && other != TRUTH && other != TEXT;
    return numbers ? FRACTION : null;
  }
}
