package io.sluice.sync.sender.core;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.RetryDelay;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.util.EnumMap;
import java.util.Map;

/**
 * The failures of a feed, from which follow its health in SHOW PIPES and the delay before the next
 * attempt. Owned by one feed.
 */
public final class FeedHealth {
  /** The first failures in a row are all logged, later ones once per {@link #LOGGED_EACH}. */
  private static final int LOGGED_IN_FULL_MAX = 10;

  private static final int LOGGED_EACH = 60;

  /**
   * After this many failures, a drop notice is retried at intervals of at least {@link
   * #DROP_NOTICE_PAUSE_MS}.
   */
  private static final int DROP_NOTICES_QUICK_MAX = 10;

  private static final long DROP_NOTICE_PAUSE_MS = 30_000;

  /** How long health mentions that another cluster's sender writes to the same device. */
  private static final long SHARED_MS = 600_000;

  /**
   * How long health mentions diverged logs. The session that has found them can last for months.
   */
  private static final long DIVERGED_MS = 600_000;

  private static final Health REWOUND =
      Health.warning(
          ProblemCode.LOG_REWOUND,
          "the logs of the sender and the receiver diverged: data is sent again from that point");

  private final SyncSenderOptions options;
  private final Map<Trouble.Cause, Long> counts = new EnumMap<>(Trouble.Cause.class);
  private int retriesMax;
  private int failuresInRow;

  /** The present failure; null when there is none. */
  private Trouble trouble;

  /** The latest failure, also after it is over. */
  private Trouble lastTrouble;

  private long lastTroubleAtMs;

  /** Whether the receiver accepted the handshake and then refused what followed. */
  private boolean refusedAfterWelcome;

  private boolean diverged;

  /** Set by the first tick after the handshake. */
  private long divergedUntilMs = Long.MAX_VALUE;

  /** Names a device that another cluster's sender writes too; null when there was none lately. */
  private String shared;

  private long sharedAtMs;
  private int quarantinedSeries;

  public FeedHealth(SyncSenderOptions options) {
    this.options = options;
    this.retriesMax = options.retriesMax();
  }

  public void retriesMax(int max) {
    retriesMax = max;
  }

  /** Records a failure; {@code welcomed} tells whether the session's handshake had succeeded. */
  public void failed(Trouble what, boolean welcomed, long nowMs) {
    refusedAfterWelcome = welcomed && what.cause() == Trouble.Cause.REFUSED;
    lastTrouble = what;
    lastTroubleAtMs = nowMs;
    counts.merge(what.cause(), 1L, Long::sum);
    failuresInRow++;
    trouble = what;
  }

  /**
   * An attempt that failed for a passing reason: it lengthens the delay but does not affect health.
   */
  void triedInVain() {
    failuresInRow++;
  }

  /** A handshake succeeded. */
  public void welcomed(boolean epochHistoryDiverged) {
    diverged = epochHistoryDiverged;
    divergedUntilMs = Long.MAX_VALUE;
    if (trouble != null && trouble.endsWithWelcome() && !refusedAfterWelcome) {
      trouble = null;
    }
  }

  /**
   * Ends the present failure: data was applied or none is left, or the pipe does not run any more.
   */
  public void dataFlows() {
    trouble = null;
    failuresInRow = 0;
  }

  /** A receiver that was silent answers again. */
  void reachable() {
    if (trouble != null && trouble.cause() == Trouble.Cause.UNREACHABLE) {
      trouble = null;
    }
  }

  /** Bytes of a file have arrived, so earlier failures of the link no longer count. */
  void bytesArrive() {
    if (trouble == null
        && lastTrouble != null
        && lastTrouble.cause() == Trouble.Cause.UNREACHABLE) {
      failuresInRow = 0;
    }
  }

  /** The receiver reports a device that another cluster's sender writes too. */
  void shared(Frame.Shared with, long nowMs) {
    shared =
        with.device() + " is written by the senders of cluster " + with.otherClusterId() + " too";
    sharedAtMs = nowMs;
  }

  void tick(long nowMs) {
    divergedUntilMs = Math.min(divergedUntilMs, nowMs + DIVERGED_MS);
    diverged &= nowMs < divergedUntilMs;
    if (shared != null && nowMs - sharedAtMs >= SHARED_MS) {
      shared = null;
    }
  }

  /** Sets how many series are quarantined. */
  public void quarantined(int series) {
    quarantinedSeries = series;
  }

  boolean databaseRefused() {
    return trouble != null && trouble.cause() == Trouble.Cause.DATABASE;
  }

  public int failuresInRow() {
    return failuresInRow;
  }

  /**
   * The delay before the next attempt. It doubles, up to a limit, each time all addresses were
   * tried.
   *
   * @param addresses how many can be tried in turn
   * @param drop whether only a drop notice is left to send
   */
  public long retryDelayMs(int addresses, boolean drop) {
    int failedRounds = (failuresInRow - 1) / addresses + 1;
    long delayMs =
        new RetryDelay(options.retryDelayMsFirst(), options.retryDelayMsMax())
            .afterFailures(failedRounds);
    return drop && failuresInRow > DROP_NOTICES_QUICK_MAX
        ? Math.max(delayMs, DROP_NOTICE_PAUSE_MS)
        : delayMs;
  }

  public boolean worthLogging() {
    return failuresInRow <= LOGGED_IN_FULL_MAX || failuresInRow % LOGGED_EACH == 0;
  }

  public Health health() {
    if (trouble == null) {
      return withoutTrouble();
    }
    Health.Level level =
        switch (trouble.cause()) {
          case REFUSED -> Health.Level.ERROR;
          case DATABASE, CONFLICT -> Health.Level.WARN;
          case UNREACHABLE, TRANSFER, SOURCE ->
              failuresInRow > retriesMax ? Health.Level.ERROR : Health.Level.WARN;
        };
    return trouble.at(level).and(withoutTrouble());
  }

  private Health withoutTrouble() {
    Health health = Health.NORMAL;
    if (quarantinedSeries > 0) {
      health =
          Health.warning(
              ProblemCode.CONFLICT,
              quarantinedSeries + " series held back, see SHOW PIPE ... QUARANTINE");
    }
    if (shared != null) {
      health = health.and(Health.warning(ProblemCode.SHARED, shared));
    }
    return diverged ? health.and(REWOUND) : health;
  }

  public Trouble lastTrouble() {
    return lastTrouble;
  }

  public long lastTroubleAtMs() {
    return lastTroubleAtMs;
  }

  public Map<Trouble.Cause, Long> counts() {
    return Map.copyOf(counts);
  }
}
