package io.sluice.common.memory;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.NanoClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the heap that requests use at one stage of their work. A request reserves memory before it
 * builds something, and may do so in steps.
 *
 * <p>The oldest large request may always grow to the limit for one request. The others share a
 * smaller pool and wait if it is empty, so requests never wait for each other in a cycle. Small
 * requests neither count nor wait. Thread-safe.
 */
public final class HeapBudget {
  /** The number of worker threads bounds the total of requests below this size. */
  private static final long UNCOUNTED_BYTES = 256 << 10;

  private final Limits limits;
  private final Deque<Lease> counted = new ArrayDeque<>();
  private long countedBytes;

  /**
   * The limits of a budget.
   *
   * @param sharedBytes for all requests except the oldest
   * @param tooLarge the error for a request above {@code requestBytesMax}
   * @param busy the error after {@code waitMs}
   */
  public record Limits(
      long requestBytesMax,
      long sharedBytes,
      long waitMs,
      Supplier<StatusException> tooLarge,
      Supplier<StatusException> busy) {}

  /** Creates a budget of which nothing is used. */
  public HeapBudget(Limits limits) {
    this.limits = limits;
  }

  /** Returns an empty reservation, which the caller must close. */
  public Lease lease() {
    return new Lease();
  }

  /** Returns a reservation of the given size, which the caller must close. */
  public Lease lease(long bytes) throws StatusException {
    Lease lease = new Lease();
    lease.add(bytes);
    return lease;
  }

  private synchronized void grow(Lease lease, long bytes) throws StatusException {
    if (lease.grantedBytes == 0) {
      counted.add(lease);
    }
    long deadline = NanoClock.SYSTEM.nowNs() + TimeUnit.MILLISECONDS.toNanos(limits.waitMs());
    try {
      while (!counted.element().equals(lease)
          && countedBytes - counted.element().grantedBytes + bytes > limits.sharedBytes()) {
        long leftNs = deadline - NanoClock.SYSTEM.nowNs();
        if (leftNs <= 0) {
          throw giveUp(lease);
        }
        TimeUnit.NANOSECONDS.timedWait(this, leftNs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw giveUp(lease);
    }
    countedBytes += bytes;
    lease.grantedBytes += bytes;
  }

  private StatusException giveUp(Lease lease) {
    if (lease.grantedBytes == 0) {
      release(lease);
    }
    return limits.busy().get();
  }

  private synchronized void release(Lease lease) {
    counted.remove(lease);
    countedBytes -= lease.grantedBytes;
    lease.grantedBytes = 0;
    notifyAll();
  }

  /** The memory of one request. Thread-safe. */
  public final class Lease implements AutoCloseable {
    private long usedBytes;

    /** Changed only with the locks of both the lease and the budget. */
    private long grantedBytes;

    private Lease() {}

    /** Reserves more memory, and waits for it if necessary. After an error, nothing was added. */
    public synchronized void add(long bytes) throws StatusException {
      long total = usedBytes + bytes;
      if (total > limits.requestBytesMax()) {
        throw limits.tooLarge().get();
      }
      if (total > Math.max(UNCOUNTED_BYTES, grantedBytes)) {
        grow(this, total - grantedBytes + UNCOUNTED_BYTES);
      }
      usedBytes = total;
    }

    @Override
    public synchronized void close() {
      usedBytes = 0;
      if (grantedBytes > 0) {
        release(this);
      }
    }
  }
}
