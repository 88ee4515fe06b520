package io.sluice.sync.receiver.core;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;

/**
 * The sender's region log as its handshake described it.
 *
 * @param pipeNumber of the pipe that ships now
 * @param logEnd last index of the log then
 */
public record Timeline(long pipeNumber, EpochHistory epochs, long logEnd) {
  /**
   * Whether what {@code applied} (null: no) stands for is of this log, not of a diverged copy's:
   * the range, and what was cut out of it.
   */
  public boolean holds(AppliedPosition applied) {
    return applied != null
        && applied.reach() <= logEnd
        && epochs.numberAt(applied.reach()) == applied.epoch();
  }

  /** Whether this log has all of {@code other} up to {@code index}. */
  boolean has(EpochHistory other, long index) {
    return epochs.agreesUpTo(other, Math.min(index, logEnd)) >= index;
  }

  /** The same, and shipped by this very pipe. */
  public boolean holdsOwn(AppliedPosition applied) {
    return holds(applied) && applied.pipeNumber() == pipeNumber;
  }

  /** Whether a target with this applied position has the range that ends at {@code end} already. */
  public boolean covers(AppliedPosition applied, long end) {
    return holdsOwn(applied) && applied.index() >= end;
  }
}
