package io.sluice.common.continuous;

import io.sluice.common.sync.EpochHistory;

/**
 * An index of a region's log.
 *
 * @param epoch the number of the index's epoch, by which a restored log is recognized
 */
public record LogPosition(long index, long epoch) {
  /** The position before all entries. */
  public static final LogPosition START = new LogPosition(-1, 0);

  /** Returns whether a log that has reached an index contains this position. */
  public boolean isIn(EpochHistory epochs, long lastIndex) {
    return !equals(START) && index <= lastIndex && epochs.numberAt(index) == epoch;
  }
}
