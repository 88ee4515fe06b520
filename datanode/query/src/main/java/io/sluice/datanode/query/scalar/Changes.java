package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Order;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** {@code change_points}: values that differ from the one before. */
final class Changes implements ColumnExpression {
  private final ColumnExpression value;
  private final Order order;

  /** The value before, of one position; null before the first. */
  private Column before;

  private Changes(ColumnExpression value) {
    this.value = value;
    this.order = Order.within(value.type());
  }

  static ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.require(1, arguments, attributes);
    return new Changes(arguments.get(0));
  }

  @Override
  public TSDataType type() {
    return value.type();
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column column = value.evaluate(rows);
    ColumnBuilder changes = Builders.column(rows.getPositionCount(), type());
    for (int row = 0; row < rows.getPositionCount(); row++) {
      if (column.isNull(row) || before != null && order.of(before, 0, column, row) == 0) {
        changes.appendNull();
      } else {
        changes.write(column, row);
        before = column.getRegion(row, 1);
      }
    }
    before = before == null ? null : before.getRegionCopy(0, 1);
    return changes.build();
  }
}
