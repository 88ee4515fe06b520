package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.sql.expression.Comparison;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** GROUP BY CONDITION: consecutive rows for which a condition is true. */
public final class ConditionGrouping implements Grouping {
  private final ColumnExpression condition;
  private final Comparison keep;
  private final long rows;
  private final boolean ignoreNull;

  /**
   * @param keep comparison of a group's number of rows with {@code rows}, which must hold
   * @param ignoreNull rows for which the condition is missing do not end a group
   */
  public ConditionGrouping(
      ColumnExpression condition, Comparison keep, long rows, boolean ignoreNull) {
    this.condition = condition;
    this.keep = keep;
    this.rows = rows;
    this.ignoreNull = ignoreNull;
  }

  @Override
  public ColumnExpression value() {
    return condition;
  }

  @Override
  public Place place(TsBlock block, Column holds, int row) {
    if (holds.isNull(row)) {
      return ignoreNull ? Place.PASSED_OVER : Place.ENDS;
    }
    return holds.getBoolean(row) ? Place.GOES_ON : Place.ENDS;
  }

  @Override
  public boolean answered(long count) {
    return keep.holds(Long.compare(count, rows));
  }
}
