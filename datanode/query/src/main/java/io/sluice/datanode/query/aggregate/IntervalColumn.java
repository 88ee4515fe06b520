package io.sluice.datanode.query.aggregate;

import org.apache.tsfile.enums.TSDataType;

/**
 * What an aggregate of held values can ask about an interval of time. A tick <em>counts</em> if the
 * argument is known in it and the condition is true. Unless stated otherwise, a column is null for
 * an interval without such a tick.
 */
public enum IntervalColumn {
  /** The only value of an interval. Statistics cannot provide it. */
  VALUE,
  /** The first argument of {@code min_by} and {@code max_by}. Statistics cannot provide it. */
  OTHER_VALUE,
  FIRST,
  LAST,
  LEAST,
  GREATEST,
  FIRST_TIME,
  LAST_TIME,
  /** The sum of the values of the ticks that count. */
  AREA,
  /** The number of ticks that count. */
  TICKS,
  /** The steps of a counter that lead to the values of the interval. */
  INCREASE,
  /** The number of ticks in which the argument and the condition are known. Never null. */
  KNOWN,
  /** The number of all ticks. Never null. */
  LENGTH,
  /** The number of stored points at which the condition is true. Never null. */
  POINTS;

  /** Returns whether the statistics of a series provide this column. */
  public boolean isSummarized() {
    return this != VALUE && this != OTHER_VALUE;
  }

  /** Returns the type of this column for an argument of the given type. */
  public TSDataType type(TSDataType argument) {
    return switch (this) {
      case VALUE, OTHER_VALUE, FIRST, LAST, LEAST, GREATEST -> argument;
      case AREA, INCREASE -> TSDataType.DOUBLE;
      case FIRST_TIME, LAST_TIME, TICKS, KNOWN, LENGTH, POINTS -> TSDataType.INT64;
    };
  }
}
