package io.sluice.sync.sender.report;

import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.PipeCondition.State;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.Trouble;
import java.util.List;
import java.util.Optional;

/**
 * Summarizes the feeds of a pipe for a heartbeat.
 *
 * @param monotonicMs the present time on the clock of the reports
 * @param epochMs the same moment in epoch milliseconds
 */
public record PipeConditions(long monotonicMs, long epochMs) {
  /**
   * Returns the condition of a running pipe.
   *
   * @param health of the whole pipe
   * @param heldBack whether the pipe is paused or has quarantined series
   */
  public PipeCondition running(
      List<FeedReport> feeds, Health health, boolean heldBack, HeartbeatInterval interval) {
    Optional<PipeCondition.Unsent> backlog = backlog(feeds);
    for (FeedReport feed : feeds) {
      if (isRefused(feed)) {
        return new PipeCondition(State.REFUSED, feed.lastTrouble().text(), backlog);
      }
    }
    long seconds = backlog.map(PipeCondition.Unsent::seconds).orElse(0);
    boolean late = seconds * 1_000 > interval.timeoutMs();
    boolean behind = late || heldBack || health.level() == Health.Level.ERROR;
    String cause = late && health.cause().isEmpty() ? "the sender has a backlog" : health.cause();
    return new PipeCondition(behind ? State.BEHIND : State.CURRENT, cause, backlog);
  }

  private static boolean isRefused(FeedReport feed) {
    return feed.databaseRefused()
        || (feed.health().level() == Health.Level.ERROR
            && feed.lastTrouble() != null
            && feed.lastTrouble().cause() == Trouble.Cause.REFUSED);
  }

  /** Returns the backlog, which is unknown while a feed waits for its first handshake. */
  public Optional<PipeCondition.Unsent> backlog(List<FeedReport> feeds) {
    long bytes = 0;
    long rows = 0;
    long ageMs = 0;
    for (FeedReport feed : feeds) {
      if (!feed.connected() && feed.position() == 0 && feed.lastTrouble() == null) {
        return Optional.empty();
      }
      bytes += feed.backlog().bytes();
      rows += feed.backlog().unsealedRows();
      ageMs = Math.max(ageMs, ageMs(feed));
    }
    return Optional.of(new PipeCondition.Unsent(bytes, clamp(rows), clamp(ageMs / 1_000)));
  }

  private long ageMs(FeedReport feed) {
    if (feed.backlog().oldestAtMs() == 0) {
      return 0;
    }
    long ageMs = epochMs - feed.backlog().oldestAtMs();
    // The monotonic clock limits the error if the system clock has jumped.
    return feed.caughtUpAtMs() == 0 ? ageMs : Math.min(ageMs, monotonicMs - feed.caughtUpAtMs());
  }

  private static int clamp(long value) {
    return (int) Math.min(value, Integer.MAX_VALUE);
  }
}
