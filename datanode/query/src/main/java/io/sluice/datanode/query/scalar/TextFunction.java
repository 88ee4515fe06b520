package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Nulls;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * A function of a row's texts.
 *
 * @param type TEXT, BOOLEAN or INT32, as the function's results are
 */
record TextFunction(TSDataType type, List<ColumnExpression> texts, Function function)
    implements ColumnExpression {
  /** Returns a String, Boolean or Integer. */
  @FunctionalInterface
  interface Function {
    Object of(String[] texts) throws StatusException;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column[] columns = ColumnExpression.evaluate(texts, rows);
    boolean[] missing = Nulls.ofAny(rows.getPositionCount(), columns);
    ColumnBuilder results = Builders.column(missing.length, type);
    String[] values = new String[columns.length];
    for (int row = 0; row < missing.length; row++) {
      if (missing[row]) {
        results.appendNull();
        continue;
      }
      for (int i = 0; i < columns.length; i++) {
        values[i] = columns[i].getBinary(row).getStringValue(StandardCharsets.UTF_8);
      }
      write(function.of(values), results);
    }
    return results.build();
  }

  private static void write(Object result, ColumnBuilder results) throws StatusException {
    if (result instanceof String text) {
      results.writeBinary(Builders.text(text));
    } else if (result instanceof Boolean truth) {
      results.writeBoolean(truth);
    } else {
      results.writeInt((Integer) result);
    }
  }
}
