package io.sluice.sync.sender.core;

/**
 * Adapts the slices of a gap to the link, because a new row waits for the slice before it and a
 * point can take any number of bytes. Pure; owned by one connection.
 */
public final class SliceSizes {
  /** Even random numbers take only a second at 64 kbit/s. */
  private static final int FIRST_POINTS = 1_024;

  private static final int POINTS_MIN = 64;

  /** Below this size, the headers would take much of the link. */
  private static final long BYTES_MIN = 1_024;

  private int points = FIRST_POINTS;
  private long wantedBytes = BYTES_MIN;

  /**
   * Returns the points of the next slice.
   *
   * @param bytes what the link carries in about half a second
   */
  public int next(long bytes) {
    wantedBytes = Math.max(BYTES_MIN, bytes);
    points = (int) Math.min(points, wantedBytes);
    return points;
  }

  /** Records the size of a slice. Growth is limited, because the last slice of a file is short. */
  public void sent(long bytes) {
    points =
        (int)
            Math.max(POINTS_MIN, Math.min(2L * points, points * wantedBytes / Math.max(1, bytes)));
  }
}
