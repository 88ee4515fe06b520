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
      switch (type()) {
        case INT32 -> negative.writeInt(-column.getInt(row));
        case INT64, TIMESTAMP -> negative.writeLong(-column.getLong(row));
        case FLOAT -> negative.writeFloat(-column.getFloat(row));
        default -> negative.writeDouble(-column.getDouble(row));
      }
    }
    return negative.build();
  }
}
