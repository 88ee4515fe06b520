package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.lang.ref.WeakReference;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** An expression that several others contain. It is evaluated once for each block. */
public final class SharedColumn implements ColumnExpression {
  private final ColumnExpression value;

  /** An idle expression must not keep a block in memory. */
  private WeakReference<TsBlock> block = new WeakReference<>(null);

  private Column result;

  public SharedColumn(ColumnExpression value) {
    this.value = value;
  }

  @Override
  public TSDataType type() {
    return value.type();
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    if (!block.refersTo(rows)) {
      result = value.evaluate(rows);
      block = new WeakReference<>(rows);
    }
    return result;
  }
}
