package io.sluice.datanode.collector.core;

/**
 * Estimates the true time from the clock of an edge, for the life of one process. After a power
 * cut, a clock without a battery continues where it has stopped. Correcting a server by it would
 * hide the outage, so a clock that starts behind counts as slow until it is set. One that has kept
 * running since an earlier process trusted it cannot have stopped.
 */
public final class EdgeClock {
  static final long NO_RUN = 0;

  /** Such a clock is saved more often than this. */
  private static final long SAVE_INTERVAL_MAX = 86_400 * Ticks.SECOND;

  private final long boot;

  /** The wall time at which the monotonic clock was zero; NONE before the first comparison. */
  private long origin = Ticks.NONE;

  private long shortfall;

  /** Simultaneous readings of the server's clock and of the edge's two clocks. */
  public record Comparison(long server, long wall, long monotonic, boolean wallIsSet) {}

  /** {@code boot} must differ after each start of the machine. */
  public EdgeClock(long boot) {
    this.boot = boot;
  }

  /**
   * Identifies the period in which the clock has neither stopped nor been set, or returns NO_RUN if
   * it counts as slow.
   */
  long trustedRun() {
    return shortfall == 0 ? run() : NO_RUN;
  }

  private long run() {
    return boot + Math.floorDiv(origin, ClockOffsets.TOLERANCE);
  }

  /**
   * Returns NONE if the clock is not set. Values are stored up to {@code latest}, with this offset.
   */
  long estimate(Comparison clocks, long offset, long latest, long trustedRun) {
    long present = clocks.wall - clocks.monotonic;
    if (origin == Ticks.NONE) {
      long behind = Math.max(clocks.server + offset, latest) - clocks.wall;
      boolean offsetIsWrong = offset > 0 && latest - clocks.wall > SAVE_INTERVAL_MAX;
      shortfall =
          latest == Ticks.NONE || behind <= ClockOffsets.TOLERANCE || offsetIsWrong ? 0 : behind;
    } else if (Math.abs(present - origin) > ClockOffsets.TOLERANCE) {
      shortfall = 0;
    }
    origin = present;
    if (run() == trustedRun || Math.abs(clocks.server - clocks.wall) <= ClockOffsets.TOLERANCE) {
      shortfall = 0;
    }
    return clocks.wallIsSet ? clocks.wall + shortfall : Ticks.NONE;
  }
}
