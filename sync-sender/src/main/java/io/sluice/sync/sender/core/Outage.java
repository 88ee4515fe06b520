package io.sluice.sync.sender.core;

import io.sluice.sync.sender.config.SyncSenderOptions;

/**
 * The silence of a connection that is kept because the receiver has no other address. The link may
 * be congested, or down for a while. In both cases the transfer continues soonest on the same
 * connection, unless a new connection is answered while this one is not. Pure; owned by one feed.
 */
final class Outage {
  /** The connection is kept for this many times {@link SyncSenderOptions#progressMsMax}. */
  private static final int KEPT_PROGRESS_TIMES = 3;

  private static final long PROBE_INTERVAL_MS = 1_000;

  /** After a probe was answered, the silent connection has this long to recover. */
  private static final long GRACE_MS = 500;

  private final long reportIntervalMs;
  private long endsAtMs;
  private long reportAtMs;
  private long probeAtMs;

  Outage(SyncSenderOptions options, long nowMs) {
    reportIntervalMs = options.retryDelayMsMax();
    endsAtMs = nowMs + KEPT_PROGRESS_TIMES * options.progressMsMax();
    reportAtMs = nowMs;
    probeAtMs = nowMs;
  }

  /** Returns whether the connection must be replaced. */
  boolean over(long nowMs) {
    return nowMs >= endsAtMs;
  }

  /**
   * Returns true as often as attempts to connect would fail, so that health follows the same
   * course.
   */
  boolean takeReport(long nowMs) {
    boolean due = nowMs >= reportAtMs;
    if (due) {
      reportAtMs = nowMs + reportIntervalMs;
    }
    return due;
  }

  /** Returns true when it is time for another probe. */
  boolean takeProbe(long nowMs) {
    boolean due = nowMs >= probeAtMs;
    if (due) {
      probeAtMs = nowMs + PROBE_INTERVAL_MS;
    }
    return due;
  }

  void probeAnswered(long nowMs) {
    endsAtMs = Math.min(endsAtMs, nowMs + GRACE_MS);
    probeAtMs = Long.MAX_VALUE;
  }
}
