package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.expression.ColumnExpression;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** GROUP BY COUNT: groups of a fixed number of rows. */
public final class CountGrouping implements Grouping {
  private final ColumnExpression value;
  private final long rows;
  private final boolean ignoreNull;
  private long taken;

  /**
   * @param ignoreNull rows without a value do not count
   */
  public CountGrouping(ColumnExpression value, long rows, boolean ignoreNull) {
    this.value = value;
    this.rows = rows;
    this.ignoreNull = ignoreNull;
  }

  @Override
  public ColumnExpression value() {
    return value;
  }

  @Override
  public Place place(TsBlock block, Column values, int row) {
    if (ignoreNull && values.isNull(row)) {
      return Place.PASSED_OVER;
    }
    boolean begins = taken == rows;
    taken = begins ? 1 : taken + 1;
    return begins ? Place.BEGINS : Place.GOES_ON;
  }

  @Override
  public boolean answered(long count) {
    return count == rows;
  }
}
