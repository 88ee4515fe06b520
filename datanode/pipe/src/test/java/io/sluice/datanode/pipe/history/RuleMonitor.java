package io.sluice.datanode.pipe.history;

import static io.sluice.datanode.pipe.history.Site.MINUTE;
import static io.sluice.datanode.pipe.history.Site.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.sim.LinkProfile;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the five rules of ADR 92 throughout a {@link LinkHistory}, which tells it what it does.
 */
final class RuleMonitor {
  private static final long SAMPLE_MS = 20 * SECOND;
  private static final long BILLING_MS = 10 * MINUTE;

  /** Includes the longest pause between two attempts to connect. */
  private static final long RECOVERY_MS = 12 * MINUTE;

  private static final long POINT_BYTES = 9;
  private static final long WRITE_BYTES = 300;
  private static final long HEARTBEAT_BYTES = 300;
  private static final long HANDSHAKE_BYTES = 4_000;
  private static final long REJECTED_HANDSHAKE_BYTES = 4_600;

  /** What keeps a pipe from sending, apart from its budget. */
  enum Obstacle {
    OUTAGE,
    CERTIFICATE,
    PAUSE,
    STOP
  }

  private final Site site;
  private final VirtualPipe pipe;
  private final LinkProfile link;
  private final long heartbeatMs;
  private final Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
  private long disturbedAtMs;
  private long steadyFromMs = MINUTE;
  private long mayHaveSentAtMs;
  private long caughtUpAtMs;
  private long dueBytes;
  private long settledContentBytes;
  private long billedBytes;

  RuleMonitor(Site site, LinkProfile link, long heartbeatMs) {
    this.site = site;
    this.pipe = site.pipe;
    this.link = link;
    this.heartbeatMs = heartbeatMs;
    site.loop.every(SAMPLE_MS, this::sample);
    site.loop.every(BILLING_MS, this::checkCost);
  }

  /** Returns false if the obstacle exists already. */
  boolean begins(Obstacle obstacle) {
    disturbed();
    return obstacles.add(obstacle);
  }

  void ends(Obstacle obstacle) {
    obstacles.remove(obstacle);
    disturbed();
    steadyFromMs = nowMs() + RECOVERY_MS;
  }

  boolean has(Obstacle obstacle) {
    return obstacles.contains(obstacle);
  }

  /** Records an event after which the connections begin again. */
  void disturbed() {
    disturbedAtMs = nowMs();
    mayHaveSentAtMs = nowMs();
    steadyFromMs = Math.max(steadyFromMs, nowMs() + MINUTE);
  }

  /** Records a restart or a new pipe, after which all rows count as unsent at first. */
  void positionsLost() {
    disturbed();
    caughtUpAtMs = -MINUTE;
  }

  /** Records a request that gives the pipe points to send. */
  void due(long points) {
    dueBytes += WRITE_BYTES + points * POINT_BYTES;
  }

  /** Rule 4: checks that an alarm arrives in time, unless something excuses it. */
  void alarm(Plant.Write write) {
    mayHaveSentAtMs = nowMs();
    if (isUrgent() && link.lifeMs() == 0 && nowMs() >= steadyFromMs) {
      // An idle feed must connect first. The five seconds are those of 64 kbit/s.
      long limitMs =
          5 * SECOND * Math.max(1, 8_000 / link.bytesPerSecond())
              + (link.roundTripMs() > SECOND ? 8 * link.roundTripMs() : 0);
      site.loop.after(
          (double) limitMs,
          () ->
              assertThat(
                      site.plant.hasArrived(write, site.cloud)
                          || disturbedAtMs >= write.atMs()
                          || !isUrgent())
                  .as("rule 4: %s has arrived after %d ms", write, limitMs)
                  .isTrue());
    }
  }

  private boolean isUrgent() {
    return obstacles.isEmpty() && (hasPriority() || (pipe.order().liveFirst() && !pipe.usedUp()));
  }

  private boolean hasPriority() {
    return !pipe.order().priorities().isEmpty();
  }

  /**
   * Rules 1 and 2: checks that all that is due arrives, and travels once. The sink must have no
   * budget.
   */
  void settle() {
    site.await("the end of the obstacles", Site.DAY, obstacles::isEmpty);
    site.deliver(RECOVERY_MS + 3 * dueBytes * SECOND / link.bytesPerSecond());
    long contentBytes = pipe.receiver.contentBytes();
    assertThat(contentBytes - settledContentBytes)
        .as("rule 2: the bytes of files and rows")
        .isLessThanOrEqualTo(dueBytes);
    settledContentBytes = contentBytes;
    dueBytes = 0;
  }

  private void sample() {
    List<FeedReport> feeds = pipe.reports();
    if (!has(Obstacle.STOP) && !feeds.isEmpty()) {
      checkLag();
      if (feeds.stream().allMatch(feed -> feed.position() > 0)) {
        assertThat(pipe.limitedBytes())
            .as("the backlog of the limit equals BytesLeft")
            .isEqualTo(feeds.stream().mapToLong(feed -> feed.backlog().bytes()).sum());
      }
    }
    if (obstacles.isEmpty() && !pipe.usedUp()) {
      mayHaveSentAtMs = nowMs();
    }
  }

  /**
   * Rule 5. A gap counts whole files, so its lag is bounded only by the time since the pipe was
   * current.
   */
  private void checkLag() {
    long lagMs = site.plant.lagMs(site.cloud);
    site.plant.assertNotClaimedBy(site.cloud);
    site.plant.assertNotClaimedBy(site.last());
    if (pipe.caughtUp()) {
      assertThat(lagMs).as("the true lag of a pipe that has caught up").isZero();
      caughtUpAtMs = nowMs();
    }
    assertThat(pipe.shownLagMs())
        .as("rule 5: the lag at the edge")
        .isBetween(lagMs - 2 * SECOND, nowMs() - caughtUpAtMs + SAMPLE_MS);
    // The heartbeat was measured before it travelled.
    pipe.receiver
        .takeHeartbeat()
        .filter(any -> nowMs() >= steadyFromMs)
        .ifPresent(
            shown ->
                assertThat(shown.getSeconds() * SECOND)
                    .as("rule 5: the lag at the cloud")
                    .isGreaterThan(lagMs - 2 * SAMPLE_MS));
  }

  /** Rule 3: checks the cost of a period in which the pipe could send nothing. */
  private void checkCost() {
    long costBytes = pipe.link.bytes() - billedBytes;
    billedBytes += costBytes;
    if (nowMs() - mayHaveSentAtMs > BILLING_MS + RECOVERY_MS) {
      long reconnections = link.lifeMs() == 0 ? 0 : 1 + BILLING_MS / link.lifeMs();
      long handshakeBytes =
          has(Obstacle.CERTIFICATE)
              ? 10 * REJECTED_HANDSHAKE_BYTES
              : reconnections * HANDSHAKE_BYTES;
      assertThat(costBytes)
          .as("rule 3: the cost with %s", obstacles)
          .isLessThan((1 + BILLING_MS / heartbeatMs) * HEARTBEAT_BYTES + handshakeBytes);
    }
  }

  private long nowMs() {
    return site.loop.nowMs();
  }
}
