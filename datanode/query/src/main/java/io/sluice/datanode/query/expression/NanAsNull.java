package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import io.sluice.storage.rollup.Bucket;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** A computed number that is null instead of NaN, because NaN is unknown with HOLD. */
public record NanAsNull(ColumnExpression value) implements ColumnExpression {
  /** Wraps an expression if its type has NaN. */
  public static ColumnExpression of(ColumnExpression value) {
    return Bucket.isFloating(value.type()) ? new NanAsNull(value) : value;
  }

  /** Returns whether a row of a column of any type is NaN. */
  public static boolean isNan(Column values, int row) {
    return Bucket.isFloating(values.getDataType())
        && !values.isNull(row)
        && Double.isNaN(values.getDouble(row));
  }

  /** Returns whether any of the first rows of a column is NaN. */
  public static boolean hasNan(Column values, int rows) {
    for (int row = 0; row < rows; row++) {
      if (isNan(values, row)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public TSDataType type() {
    return value.type();
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column values = value.evaluate(rows);
    int count = rows.getPositionCount();
    if (!hasNan(values, count)) {
      return values;
    }
    ColumnBuilder known = Builders.column(count, type());
    for (int row = 0; row < count; row++) {
      if (values.isNull(row) || isNan(values, row)) {
        known.appendNull();
      } else {
        known.write(values, row);
      }
    }
    return known.build();
  }

  @Override
  public boolean holdsIntegers() {
    return value.holdsIntegers();
  }

  @Override
  public ExactNumbers exactly(TsBlock rows) throws StatusException {
    return value.exactly(rows).withoutNan();
  }
}
