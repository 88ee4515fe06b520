package io.sluice.datanode.query.operator;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.statement.CalendarDuration;
import java.time.DateTimeException;

/**
 * The greatest distance in time over which FILL(PREVIOUS) repeats a value.
 *
 * @param timeBase whose months are meant
 */
public record TimeBound(CalendarDuration duration, TimeBase timeBase) {
  /** Whether two times, in either order, are at most the duration apart. */
  boolean covers(long oneMs, long otherMs) {
    long fromMs = Math.min(oneMs, otherMs);
    try {
      if (duration.months() != 0) {
        fromMs = timeBase.timestamp(timeBase.dateTime(fromMs).plusMonths(duration.months()));
      }
      return Math.max(oneMs, otherMs) <= Math.addExact(fromMs, duration.ticks());
    } catch (ArithmeticException | DateTimeException beyondAllTimes) {
      return true;
    }
  }
}
