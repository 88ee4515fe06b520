package io.sluice.storage.region.scrub;

/**
 * When and how fast a node scrubs its sealed files by itself.
 *
 * @param intervalMs between the beginnings of two rounds; 0: only when a statement asks
 * @param bytesPerSecond read at most; 0: as fast as the disk gives them; or {@link #AUTOMATIC}
 */
public record ScrubOptions(long intervalMs, long bytesPerSecond) {
  public static final ScrubOptions ONLY_WHEN_ASKED = new ScrubOptions(0, 0);

  /** The rate at which a round takes half of the interval, but at least 8 MiB per second. */
  public static final long AUTOMATIC = -1;

  private static final long AUTOMATIC_BYTES_PER_SECOND_MIN = 8 << 20;

  /** The rest of the interval is a reserve for downtime, growth and a busy disk. */
  private static final double SHARE_OF_INTERVAL = 0.5;

  /**
   * @param bytes read since the last pause
   * @param tookMs how long reading them took
   * @param storedBytes the size of all sealed files of the node
   * @return how long to rest, so that the rate is kept
   */
  public long pauseMs(long bytes, long tookMs, long storedBytes) {
    long rate = bytesPerSecond == AUTOMATIC ? automaticRate(storedBytes) : bytesPerSecond;
    return rate == 0 ? 0 : Math.max(0, bytes * 1_000 / rate - tookMs);
  }

  private long automaticRate(long storedBytes) {
    double needed = intervalMs == 0 ? 0 : 1_000.0 * storedBytes / (SHARE_OF_INTERVAL * intervalMs);
    return Math.max(AUTOMATIC_BYTES_PER_SECOND_MIN, (long) needed);
  }
}
