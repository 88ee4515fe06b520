package io.sluice.datanode.query.held;

import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.operator.Grouping;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * GROUP BY CONDITION or VARIATION over {@link HeldRows}. A period ends where its expression is
 * unknown, and lasts until the end of its last interval.
 *
 * @param rows must not skip nulls
 */
public record PeriodGrouping(Grouping rows) implements Grouping {
  @Override
  public ColumnExpression value() {
    return rows.value();
  }

  @Override
  public Place place(TsBlock block, Column values, int row) {
    Place place = rows.place(block, values, row);
    return values.isNull(row) ? Place.ENDS : place;
  }

  @Override
  public long lastTime(TsBlock block, int row) {
    return block.getTimeByIndex(row) + HeldRows.TICKS.evaluate(block).getLong(row) - 1;
  }
}
