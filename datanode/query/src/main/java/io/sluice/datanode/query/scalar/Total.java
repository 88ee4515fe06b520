package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.Nulls;
import io.sluice.datanode.query.expression.Order;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.DoubleColumn;

/** {@code total}: the sum of several series, which is unknown whenever one of them is. */
public record Total(List<ColumnExpression> parts) implements ColumnExpression {
  /** Binds the function. A device that lacks a series has no such part. */
  public static ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    List<ColumnExpression> parts =
        arguments.stream().filter(one -> one.type() != TSDataType.UNKNOWN).toList();
    for (ColumnExpression part : parts) {
      if (part.type() != TSDataType.BOOLEAN && !Order.numeric(part.type())) {
        throw attributes.refusal("takes numbers or booleans, not " + part.type());
      }
    }
    return parts.isEmpty() ? Constant.missing() : new Total(parts);
  }

  @Override
  public TSDataType type() {
    return TSDataType.DOUBLE;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column[] columns = ColumnExpression.evaluate(parts, rows);
    double[] sums = new double[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(sums.length, columns);
    for (Column column : columns) {
      for (int row = 0; row < sums.length; row++) {
        sums[row] += missing[row] ? 0 : Order.number(column, row);
      }
    }
    return new DoubleColumn(sums.length, Nulls.orNone(missing), sums);
  }
}
