package io.sluice.sql.statement;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.concurrent.TimeUnit;

/**
 * The days, weeks or months of a time zone. A window starts at local midnight, or at the first
 * instant of the day if the clocks skip midnight. The windows cover all of time without
 * overlapping.
 */
public record CalendarWindows(Unit unit, ZoneId zone) {
  /** The period of the calendar. A week starts on Monday. */
  public enum Unit {
    DAY,
    WEEK,
    MONTH
  }

  /** The length of a window in which the zone's offset does not change. */
  public CalendarDuration nominalLength() {
    return switch (unit) {
      case DAY -> new CalendarDuration(0, TimeUnit.DAYS.toMillis(1));
      case WEEK -> new CalendarDuration(0, TimeUnit.DAYS.toMillis(7));
      case MONTH -> new CalendarDuration(1, 0);
    };
  }

  /** The start of the window that contains a time, or {@code Long.MIN_VALUE} if that is earlier. */
  public long start(long timeMs) {
    return startOf(firstDay(Instant.ofEpochMilli(timeMs)));
  }

  /** The start of the window after that one, or {@code Long.MAX_VALUE} if that is later. */
  public long nextStart(long timeMs) {
    return startOf(following(firstDay(Instant.ofEpochMilli(timeMs))));
  }

  private LocalDate firstDay(Instant time) {
    LocalDate day = LocalDate.ofInstant(time, zone);
    LocalDate first =
        switch (unit) {
          case DAY -> day;
          case WEEK -> day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
          case MONTH -> day.withDayOfMonth(1);
        };
    // Clocks that are set back across midnight show the old date after the new day has started.
    LocalDate next = following(first);
    return time.isBefore(next.atStartOfDay(zone).toInstant()) ? first : next;
  }

  private LocalDate following(LocalDate firstDay) {
    return switch (unit) {
      case DAY -> firstDay.plusDays(1);
      case WEEK -> firstDay.plusWeeks(1);
      case MONTH -> firstDay.plusMonths(1);
    };
  }

  private long startOf(LocalDate day) {
    return TimeUnit.SECONDS.toMillis(day.atStartOfDay(zone).toEpochSecond());
  }
}
