package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;

/** IS NULL, which is never missing itself. */
public record IsMissing(ColumnExpression value) implements ColumnExpression {
  @Override
  public TSDataType type() {
    return TSDataType.BOOLEAN;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    boolean[] missing = Nulls.ofAny(rows.getPositionCount(), value.evaluate(rows));
    return new BooleanColumn(missing.length, Optional.empty(), missing);
  }
}
