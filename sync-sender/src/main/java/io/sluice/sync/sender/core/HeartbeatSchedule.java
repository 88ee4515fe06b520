package io.sluice.sync.sender.core;

import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.time.RetryDelay;

/**
 * Decides when a pipe sends its next heartbeat, and when an unanswered one has failed. A heartbeat
 * includes connecting, if there is no connection. Owned by one thread.
 */
public final class HeartbeatSchedule {
  /** The time for the answer to a heartbeat, and for each step of connecting. */
  static final long ANSWER_MS_MAX = 20_000;

  private static final RetryDelay RETRY = new RetryDelay(1_000, 60_000);

  /** The receiver forgets a refused peer that has not tried again for twice this time. */
  private static final long REFUSED_RETRY_MS_MAX = 600_000;

  /** How often a receiver without heartbeats is asked whether it has been upgraded. */
  static final long OLD_RECEIVER_RETRY_MS = 600_000;

  /** Limits the traffic of a pipe whose condition keeps changing. */
  static final long SPACING_MS_MIN = 2_000;

  private boolean underWay;
  private long begunAtMs;
  private long deadlineMs;
  private long dueAtMs;
  private int failures;
  private long refusedSinceMs = Long.MAX_VALUE;

  /** Creates a schedule whose first heartbeat is due now. */
  public HeartbeatSchedule(long nowMs) {
    dueAtMs = nowMs;
  }

  /**
   * Returns whether to begin a heartbeat.
   *
   * @param changed whether the receiver should learn something before the interval is over
   */
  public boolean due(boolean changed, long nowMs) {
    boolean early = changed && failures == 0 && nowMs - begunAtMs >= SPACING_MS_MIN;
    return !underWay && (early || nowMs >= dueAtMs);
  }

  /** Records that a heartbeat has begun, on an open connection or with a new one. */
  public void begin(long nowMs) {
    underWay = true;
    begunAtMs = nowMs;
    deadlineMs = nowMs + ANSWER_MS_MAX;
  }

  /** Records that bytes have arrived, so that the heartbeat under way does not time out yet. */
  public void progressed(long nowMs) {
    deadlineMs = nowMs + ANSWER_MS_MAX;
  }

  /** Returns whether the heartbeat that is under way has timed out. */
  public boolean overdue(long nowMs) {
    return underWay && nowMs >= deadlineMs;
  }

  /** Returns whether a heartbeat has begun and is neither answered nor failed. */
  public boolean underWay() {
    return underWay;
  }

  /** Records the receiver's answer. */
  public void answered(HeartbeatInterval interval) {
    underWay = false;
    failures = 0;
    refusedSinceMs = Long.MAX_VALUE;
    dueAtMs = begunAtMs + interval.ms();
  }

  /** Records a failure. The delay doubles each time that all addresses have been tried. */
  public void failed(HeartbeatInterval interval, int addresses, long nowMs) {
    long delayMs = RETRY.afterFailures(failures / addresses + 1);
    retryAfter(Math.min(delayMs, interval.ms()), nowMs);
  }

  /** Lengthens the delay after a failure that was a refusal, because each one costs a handshake. */
  public void refused(long nowMs) {
    refusedSinceMs = Math.min(refusedSinceMs, nowMs);
    dueAtMs =
        Math.max(dueAtMs, nowMs + Math.min(REFUSED_RETRY_MS_MAX, (nowMs - refusedSinceMs) / 2));
  }

  /** Records that the receiver is too old for heartbeats. */
  public void unsupported(long nowMs) {
    retryAfter(OLD_RECEIVER_RETRY_MS, nowMs);
  }

  private void retryAfter(long delayMs, long nowMs) {
    underWay = false;
    failures++;
    dueAtMs = nowMs + delayMs;
  }

  /** Returns the number of failures since the last answer. */
  public int failures() {
    return failures;
  }
}
