package io.sluice.common.thread;

import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The deadline and the pauses of one operation that polls or retries. The pauses are a {@link
 * RetryDelay} that begins at a quarter of its limit. Used by one thread.
 */
public final class Backoff {
  private static final int FIRST_PAUSE_DIVISOR = 4;

  private final MonotonicClock clock;
  private final long timeoutMs;
  private final RetryDelay pauses;
  private long startedAtMs;
  private long pauseMs;

  private Backoff(MonotonicClock clock, long timeoutMs, long pauseMsMax) {
    this.clock = clock;
    this.timeoutMs = timeoutMs;
    this.pauses = new RetryDelay(Math.max(1, pauseMsMax / FIRST_PAUSE_DIVISOR), pauseMsMax);
    this.startedAtMs = clock.nowMs();
    this.pauseMs = pauses.firstMs();
  }

  /** Starts an operation that ends {@code timeoutMs} from now. */
  public static Backoff within(MonotonicClock clock, long timeoutMs, long pauseMsMax) {
    return new Backoff(clock, timeoutMs, pauseMsMax);
  }

  /** Starts an operation that does not poll, but limits its waits to {@link #leftMs}. */
  public static Backoff deadline(MonotonicClock clock, long timeoutMs) {
    return new Backoff(clock, timeoutMs, 0);
  }

  /** Starts an operation without a deadline. */
  public static Backoff endless(long pauseMsMax) {
    return new Backoff(() -> 0, Long.MAX_VALUE, pauseMsMax);
  }

  /** Returns the time until the deadline, which is zero once it has passed. */
  public long leftMs() {
    return Math.max(0, timeoutMs - (clock.nowMs() - startedAtMs));
  }

  public boolean expired() {
    return leftMs() == 0;
  }

  /** Counts the timeout from now, because the operation has made progress. */
  public void extend() {
    startedAtMs = clock.nowMs();
  }

  /** Sleeps until the next attempt, but not beyond the deadline. */
  public void pause() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(Math.min(pauseMs, leftMs()));
    pauseMs = pauses.following(pauseMs);
  }

  /** Like {@link #pause()}. An interrupt stays set and is thrown as the given exception. */
  public <E extends Exception> void pause(Function<InterruptedException, E> interrupted) throws E {
    try {
      pause();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted.apply(e);
    }
  }

  /** Polls a condition. Returns false if it does not hold by the deadline. */
  public boolean await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      if (expired()) {
        return false;
      }
      pause();
    }
    return true;
  }
}
