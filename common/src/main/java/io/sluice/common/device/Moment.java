package io.sluice.common.device;

import io.sluice.common.time.TimeRange;

/**
 * The time at which readings are noticed, and the operator's minimum of all limits.
 *
 * @param nowMs on a monotonic clock
 * @param current the timestamps within a minute of the system clock
 * @param ticksPerMs the precision of timestamps
 */
record Moment(long nowMs, TimeRange current, long ticksPerMs, long limitMsMin) {
  private static final long CURRENT_MS = 60_000;

  static Moment of(long nowMs, long epochMs, long ticksPerMs, long limitMsMin) {
    long lastMs = Math.min(epochMs + CURRENT_MS, Long.MAX_VALUE / ticksPerMs);
    var current = new TimeRange((lastMs - 2 * CURRENT_MS) * ticksPerMs, lastMs * ticksPerMs);
    return new Moment(nowMs, current, ticksPerMs, limitMsMin);
  }
}
