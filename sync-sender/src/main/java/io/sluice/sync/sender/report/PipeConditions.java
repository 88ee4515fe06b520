package io.sluice.sync.sender.report;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.PipeCondition.State;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.Trouble;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
   * @param paused why all feeds of the pipe are paused, or {@link Health#NORMAL}
   * @param quarantined whether the pipe has quarantined series
   * @param lagMsMax the lag above which the pipe is behind
   */
  public Measurement running(
      List<FeedReport> feeds, Health paused, boolean quarantined, long lagMsMax) {
    Optional<PipeCondition.Unsent> backlog = backlog(feeds);
    Health health = paused;
    for (FeedReport feed : feeds) {

      // A feed that is still reconnecting after a restart of the receiver may have nothing to send.
      if (feed.connected() || feed.backlog().files() > 0 || feed.backlog().unsealedRows() > 0) {
        health = health.and(feed.health());
      }
    }
    Optional<FeedReport> refused = feeds.stream().filter(PipeConditions::isRefused).findFirst();
    if (refused.isPresent()) {
      return new Measurement(
          State.REFUSED,
          refused.get().lastTrouble().at(Health.Level.ERROR).and(health).findings(),
          backlog);
    }
    boolean heldBack = quarantined || !paused.equals(Health.NORMAL);
    long seconds = backlog.map(PipeCondition.Unsent::seconds).orElse(0);
    boolean late = seconds * 1_000 > lagMsMax || feeds.stream().anyMatch(FeedReport::hasGap);
    boolean behind = late || heldBack || health.level() == Health.Level.ERROR;
    List<Finding> findings =
        late && health.findings().isEmpty()
            ? List.of(new Finding(ProblemCode.BACKLOG, "the sender has a backlog"))
            : health.findings();
    Stream<Finding> ofIdleFeeds =
        feeds.stream()
            .flatMap(feed -> feed.health().findings().stream())
            .filter(finding -> !finding.code().isRoutine());
    return new Measurement(behind ? State.BEHIND : State.CURRENT, findings, backlog)
        .and(ofIdleFeeds);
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
    long liveMs = 0;
    for (FeedReport feed : feeds) {
      if (!feed.connected() && feed.position() == 0 && feed.lastTrouble() == null) {
        return Optional.empty();
      }
      bytes += feed.backlog().bytes();
      rows += feed.backlog().unsealedRows();
      long lagMs = feed.lagMs(monotonicMs, epochMs).orElse(0);
      ageMs = Math.max(ageMs, lagMs);
      liveMs = Math.max(liveMs, feed.liveLagMs(monotonicMs).orElse(lagMs));
    }
    return Optional.of(
        new PipeCondition.Unsent(bytes, clamp(rows), clamp(ageMs / 1_000), clamp(liveMs / 1_000)));
  }

  private static int clamp(long value) {
    return (int) Math.min(value, Integer.MAX_VALUE);
  }
}
