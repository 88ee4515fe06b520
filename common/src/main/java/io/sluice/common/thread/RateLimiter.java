package io.sluice.common.thread;

import io.sluice.common.time.NanoClock;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Delays its callers so that together they pass at most a number of bytes per second. Thread-safe.
 */
public final class RateLimiter {
  public static final RateLimiter NONE = new RateLimiter(() -> 0, NanoClock.SYSTEM);

  private final LongSupplier bytesPerSecond;
  private final NanoClock clock;

  /** When all bytes so far will have been paid for. */
  private long paidAtNs;

  /** Creates a limiter. A rate of 0 means no limit. */
  public RateLimiter(LongSupplier bytesPerSecond, NanoClock clock) {
    this.bytesPerSecond = bytesPerSecond;
    this.clock = clock;
    this.paidAtNs = clock.nowNs();
  }

  /** Waits until the bytes of earlier callers have been paid for. */
  public void acquire(long bytes) throws InterruptedIOException {
    try {
      TimeUnit.NANOSECONDS.sleep(reserve(bytes));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the rate limit");
    }
  }

  /** Counts the bytes, and returns how many nanoseconds the caller must wait. */
  synchronized long reserve(long bytes) {
    long rate = bytesPerSecond.getAsLong();
    long nowNs = clock.nowNs();
    long waitNs = rate == 0 ? 0 : Math.max(0, paidAtNs - nowNs);
    paidAtNs = nowNs + waitNs + (rate == 0 ? 0 : (long) (1e9 * bytes / rate));
    return waitNs;
  }
}
