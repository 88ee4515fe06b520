package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.ExactNumbers;
import io.sluice.datanode.query.expression.Overflow;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** {@code abs}; the result has the type of the argument. */
record Absolute(ColumnExpression number) implements ColumnExpression {
  static ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.requireNumber(arguments, attributes);
    return new Absolute(arguments.get(0));
  }

  @Override
  public TSDataType type() {
    return number.type();
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = number.evaluate(rows);
    ColumnBuilder absolute = Builders.column(rows.getPositionCount(), type());
    for (int row = 0; row < rows.getPositionCount(); row++) {
      if (column.isNull(row)) {
        absolute.appendNull();
        continue;
      }
      try {
        switch (type()) {
          case INT32 -> absolute.writeInt(Math.absExact(column.getInt(row)));
          case INT64 -> absolute.writeLong(Math.absExact(column.getLong(row)));
          case FLOAT -> absolute.writeFloat(Math.abs(column.getFloat(row)));
          default -> absolute.writeDouble(Math.abs(column.getDouble(row)));
        }
      } catch (ArithmeticException e) {
        throw Overflow.of("abs", type(), e);
      }
    }
    return absolute.build();
  }

  @Override
  public boolean holdsIntegers() {
    return number.holdsIntegers();
  }

  @Override
  public ExactNumbers exactly(TsBlock rows) throws StatusException {
    return number.exactly(rows).map(Math::absExact, Math::abs);
  }
}
