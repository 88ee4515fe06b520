package io.sluice.datanode.query.operator;

import io.sluice.sql.statement.CalendarDuration;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;

/**
 * The greatest distance in time over which FILL(PREVIOUS) repeats a value.
 *
 * @param zone whose months are meant
 */
public record TimeBound(CalendarDuration duration, ZoneId zone) {
  /** Whether two times, in either order, are at most the duration apart. */
  boolean covers(long oneMs, long otherMs) {
    long fromMs = Math.min(oneMs, otherMs);
    try {
      if (duration.months() != 0) {
        fromMs =
            Instant.ofEpochMilli(fromMs)
                .atZone(zone)
                .plusMonths(duration.months())
                .toInstant()
                .toEpochMilli();
      }
      return Math.max(oneMs, otherMs) <= Math.addExact(fromMs, duration.millis());
    } catch (ArithmeticException | DateTimeException beyondAllTimes) {
      return true;
    }
  }
}
