package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.StormModel;

/** A hash of the points that one side returned for a series, at the times that the pipe selects. */
final class SeriesFingerprint {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final Interval times;
  private final long future;
  private long all;
  private long neverExpiring;

  SeriesFingerprint(Interval times, StormModel model) {
    this.future = model.ticks(StormModel.FUTURE_MS);
    this.times = times;
  }

  void add(long timeMs, Object value) {
    if (times.contains(timeMs)) {
      all = extend(all, timeMs, value);
      if (timeMs >= future) {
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
