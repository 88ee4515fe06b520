package io.sluice.datanode.replication.replica;

/**
 * Spreads out the seals that can wait. Regions that began to fill together also become due
 * together, and a thousand flushes at once would delay all writes for seconds. Thread-safe.
 */
public final class SealPace {
  static final long INTERVAL_MS = 40;

  /** So many seals may begin at once after a pause. */
  static final int BURST = 8;

  /** The time at which the seals so far would have begun at one per interval. */
  private long pacedToMs = Long.MIN_VALUE;

  private final LogAllowance logs = new LogAllowance();

  /** Returns what decides how often the growth of a log makes its regions seal. */
  LogAllowance logs() {
    return logs;
  }

  /** Returns whether a seal may begin now, and counts it if so. */
  synchronized boolean tryBegin(long nowMs) {
    long nextMs = Math.max(pacedToMs, nowMs) + INTERVAL_MS;
    if (nextMs - nowMs > BURST * INTERVAL_MS) {
      return false;
    }
    pacedToMs = nextMs;
    return true;
  }
}
