package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** {@code -value}, of the value's own type. */
public record Negative(ColumnExpression value) implements ColumnExpression {
  @Override
  public TSDataType type() {
    return value.type();
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = value.evaluate(rows);
    int count = rows.getPositionCount();
    ColumnBuilder negative = Builders.column(count, type());
    for (int row = 0; row < count; row++) {
      if (column.isNull(row)) {
        negative.appendNull();
        continue;
      }
      try {
        switch (type()) {
          case INT32 -> negative.writeInt(Math.negateExact(column.getInt(row)));
          case INT64, TIMESTAMP -> negative.writeLong(Math.negateExact(column.getLong(row)));
          case FLOAT -> negative.writeFloat(-column.getFloat(row));
          default -> negative.writeDouble(-column.getDouble(row));
        }
      } catch (ArithmeticException e) {
        throw Overflow.of("a negation", type(), e);
      }
    }
    return negative.build();
  }

  @Override
  public boolean holdsIntegers() {
    return value.holdsIntegers();
  }

  @Override
  public ExactNumbers exactly(TsBlock rows) throws StatusException {
    return value.exactly(rows).map(Math::negateExact, number -> -number);
  }
}
