package io.sluice.datanode.collector.core;

import io.sluice.common.time.TimePrecision;

/**
 * Times in units of 100 nanoseconds since 1970. That is the resolution of OPC UA, and holds all its
 * dates.
 */
public final class Ticks {
  public static final long MS = 10_000;
  public static final long SECOND = 1_000 * MS;

  /** Precedes all times, and permits arithmetic with them. */
  public static final long NONE = Long.MIN_VALUE / 4;

  private Ticks() {}

  /** Returns the distance of two adjacent timestamps. */
  public static long step(TimePrecision precision) {
    return Math.max(1, SECOND / precision.perSecond());
  }

  /** Returns the timestamp of a time, or the nearest one if it is out of range. */
  public static long toTimestamp(long time, TimePrecision precision) {
    long factor = factor(precision);
    long limit = Long.MAX_VALUE / factor;
    return factor * Math.max(-limit, Math.min(limit, Math.floorDiv(time, step(precision))));
  }

  public static long ofTimestamp(long timestamp, TimePrecision precision) {
    return Math.floorDiv(timestamp, factor(precision)) * step(precision);
  }

  /** Rounds down to a multiple of an interval. NONE stays NONE. */
  static long floor(long time, long interval) {
    return time == NONE ? time : time - Math.floorMod(time, interval);
  }

  private static long factor(TimePrecision precision) {
    return Math.max(1, precision.perSecond() / SECOND);
  }
}
