package io.sluice.sql.statement;

import io.sluice.common.time.TimeBase;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.util.Collections;
import java.util.List;

/**
 * The hours, shifts, days, weeks or months of a time zone. The windows cover all of time without
 * overlapping. A window starts when the clocks first reach or skip its local time. An hour that the
 * clocks repeat is two windows.
 *
 * @param starts the times of day at which windows start, in ascending order
 */
public record CalendarWindows(Unit unit, TimeBase base, List<LocalTime> starts) {
  /** The format in which users write the start of a shift. */
  public static final DateTimeFormatter SHIFT_START =
      DateTimeFormatter.ofPattern("H:mm").withResolverStyle(ResolverStyle.STRICT);

  /** The number of shifts that a day can have. */
  public static final int SHIFTS_MAX = 96;

  /** The largest change of the clocks for daylight saving time. */
  private static final Duration CLOCK_CHANGE_MAX = Duration.ofHours(2);

  /** The period of the calendar. A week starts on Monday. */
  public enum Unit {
    HOUR,
    SHIFT,
    DAY,
    WEEK,
    MONTH
  }

  /** Creates windows that are not shifts. */
  public CalendarWindows(Unit unit, TimeBase base) {
    this(unit, base, List.of(LocalTime.MIDNIGHT));
  }

  /** The mean length of the windows in which the zone's offset does not change. */
  public CalendarDuration nominalLength() {
    return switch (unit) {
      case HOUR -> ticks(Duration.ofHours(1));
      case SHIFT, DAY -> ticks(Duration.ofDays(1).dividedBy(starts.size()));
      case WEEK -> ticks(Duration.ofDays(7));
      case MONTH -> new CalendarDuration(1, 0);
    };
  }

  private CalendarDuration ticks(Duration length) {
    return new CalendarDuration(0, base.precision().ticks(length));
  }

  /** Returns a length that every window has at least. */
  public long shortestTicks() {
    Duration shortest = Duration.between(starts.get(starts.size() - 1), starts.get(0)).plusDays(1);
    for (int i = 1; i < starts.size(); i++) {
      shortest =
          Collections.min(List.of(shortest, Duration.between(starts.get(i - 1), starts.get(i))));
    }
    return base.precision()
        .ticks(
            unit == Unit.HOUR
                ? Duration.ofMinutes(15)
                : Collections.max(
                    List.of(shortest.minus(CLOCK_CHANGE_MAX), Duration.ofMinutes(1))));
  }

  /** The start of the window that contains a time, or {@code Long.MIN_VALUE} if that is earlier. */
  public long start(long time) {
    return base.precision().nearestTimestamp(around(time).start());
  }

  /** The start of the window after that one, or {@code Long.MAX_VALUE} if that is later. */
  public long nextStart(long time) {
    return base.precision().nearestTimestamp(around(time).end());
  }

  private record Window(Instant start, Instant end) {}

  private Window around(long timestamp) {
    Instant time = base.precision().instant(timestamp);
    if (unit == Unit.HOUR) {
      return hourAround(time);
    }
    // The last shift of the previous day can still last, and clocks can go back across midnight.
    LocalDate day = firstDay(LocalDate.ofInstant(time, base.zone()).minusDays(1));
    Instant start = Instant.MIN;
    while (true) {
      for (LocalTime timeOfDay : starts) {
        Instant next = instantOf(day.atTime(timeOfDay));
        if (next.isAfter(time)) {
          return new Window(start, next);
        }
        start = next;
      }
      day = following(day);
    }
  }

  private Window hourAround(Instant time) {
    Instant start =
        time.atZone(base.zone()).toOffsetDateTime().truncatedTo(ChronoUnit.HOURS).toInstant();
    Instant end = start.plus(Duration.ofHours(1));
    // Some zones change their clocks by half an hour, or between two full hours.
    ZoneOffsetTransition change = base.zone().getRules().nextTransition(start);
    if (change == null || !change.getInstant().isBefore(end)) {
      return new Window(start, end);
    }
    return time.isBefore(change.getInstant())
        ? new Window(start, change.getInstant())
        : new Window(change.getInstant(), end);
  }

  private LocalDate firstDay(LocalDate day) {
    return switch (unit) {
      case HOUR, SHIFT, DAY -> day;
      case WEEK -> day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
      case MONTH -> day.withDayOfMonth(1);
    };
  }

  private LocalDate following(LocalDate firstDay) {
    return switch (unit) {
      case HOUR, SHIFT, DAY -> firstDay.plusDays(1);
      case WEEK -> firstDay.plusWeeks(1);
      case MONTH -> firstDay.plusMonths(1);
    };
  }

  private Instant instantOf(LocalDateTime time) {
    ZoneOffsetTransition change = base.zone().getRules().getTransition(time);
    return change != null && change.isGap()
        ? change.getInstant()
        : time.atZone(base.zone()).toInstant();
  }
}
