package io.sluice.sync.sender.core.link;

/**
 * The round-trip time of the link to a sink, including the time spent in queues. All connections of
 * a sink measure it, and extend their time-outs by it. Thread-safe.
 */
public final class RoundTrip {
  /** Limits the time-outs, so that a dead receiver is noticed on any link. */
  private static final long MS_MAX = 30_000;

  /** A slow answer raises the estimate at once. Faster answers halve it in this time. */
  private static final double HALF_LIFE_MS = 10_000;

  private static final int TRIPS_ALLOWED = 3;

  private boolean known;
  private double estimateMs;
  private long measuredAtMs;
  private long firstExchangeMs;

  /** Records that an answer took {@code sampleMs}. */
  public synchronized void add(long sampleMs, long nowMs) {
    double decayedMs = known ? estimateMs / Math.pow(2, (nowMs - measuredAtMs) / HALF_LIFE_MS) : 0;
    estimateMs = Math.max(decayedMs, (double) Math.min(sampleMs, MS_MAX));
    measuredAtMs = nowMs;
    known = true;
  }

  /** Returns whether the receiver has ever answered. */
  public synchronized boolean known() {
    return known;
  }

  /** Returns the time that is added to each time-out on this link. */
  public synchronized long allowanceMs() {
    return TRIPS_ALLOWED * (long) estimateMs;
  }

  /** Records the time until the first answer on a new connection. */
  public synchronized void addFirstExchange(long sampleMs, long nowMs) {
    firstExchangeMs = Math.min(sampleMs, MS_MAX);
    add(sampleMs, nowMs);
  }

  /**
   * Returns what the newest connection has measured first, or 0. TCP takes no longer to connect.
   */
  public synchronized long firstExchangeMs() {
    return firstExchangeMs;
  }
}
