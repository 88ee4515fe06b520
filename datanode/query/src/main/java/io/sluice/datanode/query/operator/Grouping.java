package io.sluice.datanode.query.operator;

import io.sluice.datanode.query.expression.ColumnExpression;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Divides consecutive rows into groups. Stateful: it must get each row once, in order. */
public interface Grouping {
  /** The place of a row. */
  enum Place {
    /** In the current group; in a new one when there is none. */
    GOES_ON,
    /** In a new group. */
    BEGINS,
    /** In no group; the current group continues. */
    PASSED_OVER,
    /** In no group; the current group ends. */
    ENDS
  }

  /** The expression that {@link #place} needs besides the time; null for none. */
  ColumnExpression value();

  /**
   * @param value the values of the block's rows; null without {@link #value}
   */
  Place place(TsBlock block, Column value, int row);

  /** Whether a group with this number of rows is part of the answer. */
  default boolean answered(long rows) {
    return true;
  }

  /** Returns the last timestamp that a row stands for. */
  default long lastTime(TsBlock block, int row) {
    return block.getTimeByIndex(row);
  }
}
