package io.sluice.sync.sender.core;

import java.util.Arrays;

/** Bytes per second over the last minute, in steps of a second. Pure; owned by one feed. */
public final class RateMeter {
  private static final int SECONDS = 60;

  private final long[] bytes = new long[SECONDS];
  private final long[] second = new long[SECONDS];

  /** -1 before anything was counted. */
  private long firstSecond = -1;

  private long lastSecond;

  public RateMeter() {
    Arrays.fill(second, -1);
  }

  public void add(long nowMs, long count) {
    long now = nowMs / 1_000;
    int slot = (int) (now % SECONDS);
    if (second[slot] != now) {
      second[slot] = now;
      bytes[slot] = 0;
    }
    bytes[slot] += count;
    // An idle time before a transfer does not lower its rate.
    if (firstSecond < 0 || now - lastSecond >= SECONDS) {
      firstSecond = now;
    }
    lastSecond = now;
  }

  /** For a transfer younger than a minute, the average over its age. */
  public long bytesPerSecond(long nowMs) {
    if (firstSecond < 0) {
      return 0;
    }
    long now = nowMs / 1_000;
    long sum = 0;
    for (int slot = 0; slot < SECONDS; slot++) {
      if (second[slot] >= 0 && second[slot] > now - SECONDS) {
        sum += bytes[slot];
      }
    }
    return sum / Math.min(SECONDS, now - firstSecond + 1);
  }
}
