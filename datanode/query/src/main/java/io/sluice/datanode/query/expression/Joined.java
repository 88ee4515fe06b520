package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/**
 * AND or OR of conditions. A part with the deciding value determines the result; otherwise the
 * result is missing if any part is.
 *
 * @param decides the value that decides: false for AND, true for OR
 */
public record Joined(List<ColumnExpression> parts, boolean decides) implements ColumnExpression {
  public static ColumnExpression all(List<ColumnExpression> parts) {
    return parts.size() == 1 ? parts.get(0) : new Joined(parts, false);
  }

  public static ColumnExpression any(List<ColumnExpression> parts) {
    return parts.size() == 1 ? parts.get(0) : new Joined(parts, true);
  }

  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    boolean[] values = new boolean[rows.getPositionCount()];
    Arrays.fill(values, !decides);
    boolean[] missing = new boolean[values.length];
    for (ColumnExpression part : parts) {
      Column column = part.evaluate(rows);
      for (int row = 0; row < values.length; row++) {
        if (column.isNull(row)) {
          missing[row] |= values[row] != decides;
        } else if (column.getBoolean(row) == decides) {
          values[row] = decides;
          missing[row] = false;
        }
      }
    }
    return new BooleanColumn(values.length, Nulls.orNone(missing), values);
  }
}
