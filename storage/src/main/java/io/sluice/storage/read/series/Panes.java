package io.sluice.storage.read.series;

/**
 * Adjacent time intervals of equal length, without end.
 *
 * @param originMs start of one of them
 * @param stepMs how long each is; 0 for a single one with all of time
 */
public record Panes(long originMs, long stepMs) {
  public static final Panes ONE = new Panes(0, 0);

  /** The first moment of the pane that holds {@code timeMs}. */
  public long firstMs(long timeMs) {
    if (stepMs == 0) {
      return Long.MIN_VALUE;
    }
    long into = offsetOf(timeMs);
    return timeMs < Long.MIN_VALUE + into ? Long.MIN_VALUE : timeMs - into;
  }

  /** The last moment of the pane that holds {@code timeMs}. */
  public long lastMs(long timeMs) {
    if (stepMs == 0) {
      return Long.MAX_VALUE;
    }
    long into = offsetOf(timeMs);
    long left = stepMs - 1 - into;
    return timeMs > Long.MAX_VALUE - left ? Long.MAX_VALUE : timeMs + left;
  }

  private long offsetOf(long timeMs) {
    // Operands of the same sign cannot overflow, which saves two divisions.
    long distance =
        (timeMs ^ originMs) >= 0
            ? timeMs - originMs
            : Math.floorMod(timeMs, stepMs) - Math.floorMod(originMs, stepMs);
    return Math.floorMod(distance, stepMs);
  }
}
