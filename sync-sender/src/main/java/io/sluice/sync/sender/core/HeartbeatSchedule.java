package io.sluice.sync.sender.core;

import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.RegionCompleteness;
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

  /** A report that is this much later than a delivery covers the delivered rows. */
  static final long COVERED_AFTER_MS = RegionCompleteness.LAG_MS_MIN + 100;

  private static final long NEVER = Long.MIN_VALUE / 2;

  /** The deliveries that no heartbeat has covered yet. */
  private long firstDeliveryMs = NEVER;

  private long lastDeliveryMs = NEVER;

  /** Doubles while rows keep flowing, so that a steady stream costs no further heartbeats. */
  private long deliverySpacingMs = SPACING_MS_MIN;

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
    boolean delivered =
        firstDeliveryMs != NEVER
            && nowMs - firstDeliveryMs >= COVERED_AFTER_MS
            && nowMs - begunAtMs >= deliverySpacingMs;
    boolean early = delivered || (changed && nowMs - begunAtMs >= SPACING_MS_MIN);
    return !underWay && ((early && failures == 0) || nowMs >= dueAtMs);
  }

  /** Records that rows have arrived, which the receiver does not know to be complete yet. */
  public void delivered(long nowMs) {
    firstDeliveryMs = firstDeliveryMs == NEVER ? nowMs : firstDeliveryMs;
    lastDeliveryMs = nowMs;
  }

  /** Records that a heartbeat has begun, on an open connection or with a new one. */
  public void begin(long nowMs) {
    deliverySpacingMs =
        firstDeliveryMs == NEVER || failures > 0
            ? SPACING_MS_MIN
            : Math.min(2 * deliverySpacingMs, HeartbeatInterval.SECONDS_MAX * 1_000L);
    firstDeliveryMs = nowMs - lastDeliveryMs < COVERED_AFTER_MS ? lastDeliveryMs : NEVER;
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
