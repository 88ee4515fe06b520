package io.sluice.common.time;

/**
 * A delay between attempts that doubles with each failure, from {@code firstMs} up to {@code
 * maxMs}. A short outage therefore costs little time, and a long one little work.
 *
 * <p>It has no clock and no state, so cores can use it. The caller keeps either the number of
 * failures or the previous delay. Both give the same sequence.
 */
public record RetryDelay(long firstMs, long maxMs) {
  /** Returns the delay after this many consecutive failures, which is 0 if there were none. */
  public long afterFailures(int failures) {
    long delayMs = 0;
    for (int i = 0; i < Math.min(failures, Long.SIZE); i++) {
      delayMs = following(delayMs);
    }
    return delayMs;
  }

  /** Returns the delay that follows {@code previousMs}, which is 0 before the first failure. */
  public long following(long previousMs) {
    return previousMs > maxMs / 2 ? maxMs : Math.min(maxMs, Math.max(firstMs, 2 * previousMs));
  }
}
