package io.sluice.sync.receiver.net;

import java.util.concurrent.Semaphore;

/**
 * Limits the memory that streamed rows take in all sessions of a receiver. Thread-safe.
 *
 * @param encodedBytes permits for rows that have arrived and wait for their turn
 * @param decodedWeight permits for rows on their way into the regions
 */
public record RowMemory(Semaphore encodedBytes, Semaphore decodedWeight) {
  private static final int ENCODED_BYTES_MAX = 48 << 20;
  private static final int DECODED_WEIGHT_MAX = 48 << 20;

  /** Creates the default limits. */
  public RowMemory() {
    this(new Semaphore(ENCODED_BYTES_MAX), new Semaphore(DECODED_WEIGHT_MAX));
  }

  /**
   * Takes permits for rows whose turn has not come. Half of the permits stay free, so that sessions
   * which hold some cannot all wait for more.
   */
  synchronized boolean tryAcquireAhead(int weight) {
    return decodedWeight.availablePermits() - weight >= DECODED_WEIGHT_MAX / 2
        && decodedWeight.tryAcquire(weight);
  }
}
