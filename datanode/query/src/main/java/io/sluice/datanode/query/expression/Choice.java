package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * CASE: the result of the first condition that is true.
 *
 * @param type BOOLEAN, TEXT or DOUBLE, as all results can be
 * @param otherwise the result when no condition is true
 */
public record Choice(
    TSDataType type,
    List<ColumnExpression> conditions,
    List<ColumnExpression> results,
    ColumnExpression otherwise)
    implements ColumnExpression {
  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column[] tests = ColumnExpression.evaluate(conditions, rows);
    Column[] values = ColumnExpression.evaluate(results, rows);
    Column rest = otherwise.evaluate(rows);
    int count = rows.getPositionCount();
    ColumnBuilder chosen = Builders.column(count, type);
    for (int row = 0; row < count; row++) {
      Column value = rest;
      for (int i = 0; i < tests.length; i++) {
        if (!tests[i].isNull(row) && tests[i].getBoolean(row)) {
          value = values[i];
          break;
        }
      }
      write(value, row, chosen);
    }
    return chosen.build();
  }

  private void write(Column value, int row, ColumnBuilder chosen) {
    if (value.isNull(row)) {
      chosen.appendNull();
    } else if (type == TSDataType.DOUBLE) {
      chosen.writeDouble(value.getDouble(row));
    } else if (type == TSDataType.BOOLEAN) {
      chosen.writeBoolean(value.getBoolean(row));
    } else {
      chosen.writeBinary(value.getBinary(row));
    }
  }
}
