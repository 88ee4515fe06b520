package io.sluice.common.sync;

/**
 * The last changeset of a source that a receiver's region has applied: which pipe shipped it, in
 * which epoch, up to which log index of the sender's region. A changeset is applied by
 * compare-and-set on this value.
 *
 * <p>The content of a changeset also depends on later log entries, since points that are deleted or
 * quarantined by the time it is sent are left out. So a position refers to the sender's log up to
 * {@link #reach()}: if the log loses any of that, the changeset would have other content.
 *
 * @param pipeNumber the sender's counter of pipes; a re-created pipe has a higher one
 * @param epoch number of the epoch that {@link #reach()} belongs to in the sender's epoch history
 * @param index the end index of the changeset's range in the sender's region log
 * @param cutBy the newest entry of that log that may have removed points from this changeset or an
 *     earlier one; 0 if none has
 */
public record AppliedPosition(long pipeNumber, long epoch, long index, long cutBy) {
  /**
   * The pipe number of fetched and restored points from feature level 6. Those with the earlier
   * number 1 remove the tags of their series, as a recreated database does.
   */
  public static final long COPY = 2;

  /** A position of a source whose changesets are complete. */
  public AppliedPosition(long pipeNumber, long epoch, long index) {
    this(pipeNumber, epoch, index, 0);
  }

  /**
   * What stays of a pipe that was dropped: nothing of it is here, and nothing of it comes in any
   * more, however late.
   */
  public static AppliedPosition dropped(long pipeNumber) {
    return new AppliedPosition(pipeNumber, EpochHistory.NONE, 0);
  }

  /** Whether it says no more than that its pipe was dropped. */
  public boolean isDropped() {
    return epoch == EpochHistory.NONE && index == 0;
  }

  /** The last index of the sender's log that made the changeset what it was. */
  public long reach() {
    return Math.max(index, cutBy);
  }
}
