package io.sluice.sql.statement;

import io.sluice.common.time.TimeBase;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;

/**
 * The days, weeks or months of a time zone. A window starts at local midnight, or at the first
 * instant of the day if the clocks skip midnight. The windows cover all of time without
 * overlapping.
 */
public record CalendarWindows(Unit unit, TimeBase base) {
  /** The period of the calendar. A week starts on Monday. */
  public enum Unit {
    DAY,
    WEEK,
    MONTH
  }

  /** The length of a window in which the zone's offset does not change. */
  public CalendarDuration nominalLength() {
    return switch (unit) {
      case DAY -> new CalendarDuration(0, base.precision().ticks(Duration.ofDays(1)));
      case WEEK -> new CalendarDuration(0, base.precision().ticks(Duration.ofDays(7)));
      case MONTH -> new CalendarDuration(1, 0);
    };
  }

  /** The start of the window that contains a time, or {@code Long.MIN_VALUE} if that is earlier. */
  public long start(long time) {
    return startOf(firstDay(base.precision().instant(time)));
  }

  /** The start of the window after that one, or {@code Long.MAX_VALUE} if that is later. */
  public long nextStart(long time) {
    return startOf(following(firstDay(base.precision().instant(time))));
  }

  private LocalDate firstDay(Instant time) {
    LocalDate day = LocalDate.ofInstant(time, base.zone());
    LocalDate first =
        switch (unit) {
          case DAY -> day;
          case WEEK -> day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
          case MONTH -> day.withDayOfMonth(1);
        };
    // Clocks that are set back across midnight show the old date after the new day has started.
    LocalDate next = following(first);
    return time.isBefore(next.atStartOfDay(base.zone()).toInstant()) ? first : next;
  }

  private LocalDate following(LocalDate firstDay) {
    return switch (unit) {
      case DAY -> firstDay.plusDays(1);
      case WEEK -> firstDay.plusWeeks(1);
      case MONTH -> firstDay.plusMonths(1);
    };
  }

  private long startOf(LocalDate day) {
    return base.precision().nearestTimestamp(day.atStartOfDay(base.zone()).toInstant());
  }
}
