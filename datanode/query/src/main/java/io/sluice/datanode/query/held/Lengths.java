package io.sluice.datanode.query.held;

/** Measures intervals, whose length can exceed the range of a long. */
final class Lengths {
  private Lengths() {}

  /** Returns the number of timestamps from one to another, both included. */
  static long between(long first, long last) {
    long ticks = last - first + 1;
    return ticks <= 0 ? Long.MAX_VALUE : ticks;
  }
}
