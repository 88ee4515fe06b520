package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.model.StormModel;

/** A hash of the points that one side returned for a series, from the pipe's start time on. */
final class SeriesFingerprint {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final long startTimeMs;
  private long all;
  private long neverExpiring;

  SeriesFingerprint(long startTimeMs) {
    this.startTimeMs = startTimeMs;
  }

  void add(long timeMs, Object value) {
    if (timeMs >= startTimeMs) {
      all = extend(all, timeMs, value);
      if (timeMs >= StormModel.FUTURE_MS) {
        neverExpiring = extend(neverExpiring, timeMs, value);
      }
    }
  }

  private static long extend(long hash, long timeMs, Object value) {
    return ((hash + timeMs) * MULTIPLIER + value.hashCode()) * MULTIPLIER;
  }

  /** Returns whether the points differ, optionally ignoring those that a TTL hides. */
  boolean differsFrom(SeriesFingerprint other, boolean ignoreExpired) {
    return ignoreExpired ? neverExpiring != other.neverExpiring : all != other.all;
  }
}
