package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.expression.ColumnExpression;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** GROUP BY SESSION: a gap between consecutive rows ends the group. */
public final class SessionGrouping implements Grouping {
  private final long gapMs;
  private boolean begun;
  private long beforeMs;

  public SessionGrouping(long gapMs) {
    this.gapMs = gapMs;
  }

  @Override
  public ColumnExpression value() {
    return null;
  }

  @Override
  public Place place(TsBlock block, Column value, int row) {
    long timeMs = block.getTimeByIndex(row);
    long apartMs = timeMs - beforeMs;
    // Times ascend, so a negative difference is an overflow.
    boolean begins = begun && (apartMs > gapMs || apartMs < 0);
    begun = true;
    beforeMs = timeMs;
    return begins ? Place.BEGINS : Place.GOES_ON;
  }
}
