package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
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
      switch (type()) {
        case INT32 -> absolute.writeInt(Math.abs(column.getInt(row)));
        case INT64 -> absolute.writeLong(Math.abs(column.getLong(row)));
        case FLOAT -> absolute.writeFloat(Math.abs(column.getFloat(row)));
        default -> absolute.writeDouble(Math.abs(column.getDouble(row)));
      }
    }
    return absolute.build();
  }
}
