package io.sluice.confignode.core.problem;

import io.sluice.confignode.core.metadata.Sender;

/**
 * Notices that the backlog of a sender does not shrink. Time counts only between contacts. Not
 * thread-safe.
 */
public final class BacklogTrend {
  private long stagnantMs;
  private long leastLagSeconds = Long.MAX_VALUE;
  private long leastBytes = Long.MAX_VALUE;

  /**
   * Points can arrive before the first heartbeat after an outage, and then come with outdated
   * figures.
   */
  private Sender.Backlog lastBacklog;

  private boolean stalled;

  public void restore(boolean wasStalled) {
    stalled = wasStalled;
  }

  /** Records a contact; {@code backlog} is null if it is not known. */
  public void contact(ContactTime time, Sender.Backlog backlog) {
    stagnantMs += time.laggingMs();
    stalled &= time.phase() != ContactTime.Phase.CURRENT;
    if (time.phase() != ContactTime.Phase.LAGGING || time.endsOutage()) {
      stagnantMs = 0;
      leastLagSeconds = Long.MAX_VALUE;
      leastBytes = Long.MAX_VALUE;
    } else if (backlog != null
        && !backlog.equals(lastBacklog)
        && (backlog.seconds() < leastLagSeconds || backlog.bytes() < leastBytes)) {
      stagnantMs = 0;
      leastLagSeconds = Math.min(leastLagSeconds, backlog.seconds());
      leastBytes = Math.min(leastBytes, backlog.bytes());
    }
    lastBacklog = backlog;
  }

  /** Counts the backlog as stalled, until it is gone, if it has stagnated for this long. */
  public void judge(long limitMs) {
    stalled |= stagnantMs > limitMs;
  }

  public boolean isStalled() {
    return stalled;
  }
}
