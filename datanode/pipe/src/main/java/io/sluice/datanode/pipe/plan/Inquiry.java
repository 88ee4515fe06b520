package io.sluice.datanode.pipe.plan;

import io.sluice.common.time.RetryDelay;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a pipe asks its receiver what it holds of one region, and whether the region must
 * wait for the answer before it frees points (ADR 123). Immutable, and reads no clock.
 *
 * @param cue what the pipe knew about its receiver at the latest question. Any change is a reason
 *     to ask again.
 * @param beganAtMs of the question that is under way, or NEVER
 * @param endedAtMs of the latest attempt, or NEVER
 * @param answered whether that attempt has reached the receiver
 * @param repeats the consecutive attempts that have left something to be desired
 */
public record Inquiry(List<?> cue, long beganAtMs, long endedAtMs, boolean answered, int repeats) {
  private static final long NEVER = Long.MIN_VALUE;

  public static final Inquiry NONE = new Inquiry(List.of(), NEVER, NEVER, false, 0);

  /** An order needs an attempt that is at most this old, and waits this long for a new one. */
  private static final long FRESH_MS = 5_000;

  /** A series of orders renews the answer in time. */
  private static final long RENEW_MS = 2_000;

  private static final long IDLE_MS = TimeUnit.DAYS.toMillis(1);
  private static final RetryDelay RETRY = new RetryDelay(5_000, TimeUnit.MINUTES.toMillis(30));

  /**
   * Returns whether to ask although no order is waiting.
   *
   * @param hindered whether a better answer might let the region free more
   */
  public boolean isDue(List<?> now, boolean hindered, long nowMs) {
    long delayMs = hindered || !answered ? RETRY.afterFailures(repeats) : IDLE_MS;
    return beganAtMs == NEVER && (!cue.equals(now) || !hasEndedWithin(delayMs, nowMs));
  }

  /** Returns whether to ask because an order is waiting. */
  public boolean isDueForOrder(long nowMs) {
    return beganAtMs == NEVER && !hasEndedWithin(RENEW_MS, nowMs);
  }

  public Inquiry begun(List<?> now, boolean hindered, long nowMs) {
    boolean repeated = cue.equals(now) && (hindered || !answered);
    return new Inquiry(now, nowMs, endedAtMs, answered, repeated ? repeats + 1 : 1);
  }

  public Inquiry ended(boolean reached, long nowMs) {
    return new Inquiry(cue, NEVER, nowMs, reached, repeats);
  }

  /** Returns whether the receiver has just had its chance to object to an order. */
  public boolean allowsOrder(long nowMs) {
    return hasEndedWithin(FRESH_MS, nowMs) || isOverdue(nowMs);
  }

  /** Returns whether the receiver could be asked. If not, it may have changed unnoticed. */
  public boolean isInContact(long nowMs) {
    return answered && !isOverdue(nowMs);
  }

  private boolean hasEndedWithin(long ms, long nowMs) {
    return endedAtMs != NEVER && nowMs - endedAtMs < ms;
  }

  private boolean isOverdue(long nowMs) {
    return beganAtMs != NEVER && nowMs - beganAtMs >= FRESH_MS;
  }
}
