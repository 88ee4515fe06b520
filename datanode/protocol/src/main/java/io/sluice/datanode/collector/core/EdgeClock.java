package io.sluice.datanode.collector.core;

/**
 * Estimates the true time from the clock of an edge, for the life of one process. After a power
 * cut, a clock without a battery continues where it has stopped. Correcting a server by it would
 * hide the outage, so a clock that starts behind counts as slow until it is set.
 */
public final class EdgeClock {
  /** Such a clock is saved more often than this. */
  private static final long SAVE_INTERVAL_MAX = 86_400 * Ticks.SECOND;

  /** The wall time at which the monotonic clock was zero; NONE before the first comparison. */
  private long origin = Ticks.NONE;

  private long shortfall;

  /** Simultaneous readings of the server's clock and of the edge's two clocks. */
  public record Comparison(long server, long wall, long monotonic, boolean wallIsSet) {}

  /**
   * Returns NONE if the clock is not set. Values are stored up to {@code latest}, with this offset.
   */
  long estimate(Comparison clocks, long offset, long latest) {
    long present = clocks.wall - clocks.monotonic;
    if (origin == Ticks.NONE) {
      long behind = Math.max(clocks.server + offset, latest) - clocks.wall;
      boolean offsetIsWrong = offset > 0 && latest - clocks.wall > SAVE_INTERVAL_MAX;
      shortfall =
          latest == Ticks.NONE || behind <= ClockOffsets.TOLERANCE || offsetIsWrong ? 0 : behind;
    } else if (Math.abs(present - origin) > ClockOffsets.TOLERANCE) {
      shortfall = 0;
    }
    if (Math.abs(clocks.server - clocks.wall) <= ClockOffsets.TOLERANCE) {
      shortfall = 0;
    }
    origin = present;
    return clocks.wallIsSet ? clocks.wall + shortfall : Ticks.NONE;
  }
}
