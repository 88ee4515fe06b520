package io.sluice.common.time;

import java.time.Instant;
import java.util.Optional;

/**
 * Recognizes timestamps that usually come from a wrong clock, unit or time zone. They are stored
 * nevertheless.
 */
public final class ImplausibleTimes {
  /** A clock that shows a time before 2020 has not been set. */
  public static final long CLOCK_SET_MS = 1_577_836_800_000L;

  /** Less than the smallest common error of a time zone. */
  private static final long LEAD_MS_MAX = 20 * 60_000;

  private static final long DAY_MS = 86_400_000;

  /**
   * A spreadsheet's day zero, the year 1970, and the first days of 1980 and 2000, at which clocks
   * start in any zone.
   */
  private static final TimeSet UNSET_MS =
      TimeSet.of(
          new TimeRange(-25_570 * DAY_MS, -25_565 * DAY_MS),
          new TimeRange(-DAY_MS, 365 * DAY_MS),
          new TimeRange(3_651 * DAY_MS, 3_682 * DAY_MS),
          new TimeRange(10_956 * DAY_MS, 10_987 * DAY_MS));

  private ImplausibleTimes() {}

  /** Returns why a timestamp is implausible. A present that is itself implausible judges none. */
  public static Optional<String> check(long timeMs, long nowMs) {
    boolean future = timeMs > nowMs + LEAD_MS_MAX;
    if (nowMs < CLOCK_SET_MS || !(future || UNSET_MS.contains(timeMs))) {
      return Optional.empty();
    }
    return Optional.of(
        "the timestamp '%s' %s"
            .formatted(
                Instant.ofEpochMilli(timeMs),
                future
                    ? "is in the future. Check the clock, the time zone and the unit of its source"
                    : "suggests a clock that is not set, or a wrong unit"));
  }
}
