package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.GroupBy;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The windows of GROUP BY time, in order. All are computed from the start of the first one, so that
 * months from the 31st on do not lose days.
 */
public final class TimeWindows implements Iterator<TimeWindow> {
  /** More would keep a node busy for minutes, perhaps without any row because of HAVING. */
  private static final long WINDOWS_MAX = 100_000_000;

  /** Limit of overlapping windows, each of which keeps its aggregates until it ends. */
  private static final long OVERLAPPING_MAX = 10_000;

  /** The shortest month, so that the number of windows is never underestimated. */
  private static final Duration MONTH_MIN = Duration.ofDays(28);

  private static final Duration MONTH_MAX = Duration.ofDays(31);

  private final GroupBy.Windows windows;
  private final TimeBase timeBase;
  private final long originMs;
  private long index;
  private TimeWindow next;

  /**
   * @param timeBase whose months are meant
   */
  public TimeWindows(GroupBy.Windows windows, TimeBase timeBase) {
    this.windows = windows;
    this.timeBase = timeBase;
    this.originMs = windows.endsIncluded() ? windows.times().first() - 1 : windows.times().first();
    this.next =
        windows.times().empty() ? null : windows.calendar() == null ? at(0) : around(originMs);
  }

  /**
   * @throws StatusException when there are too many of them
   */
  static void check(GroupBy.Windows windows, TimePrecision precision) throws StatusException {
    double stepMs = stepMin(windows, precision);
    double lengthMs =
        (double) windows.length().months() * precision.ticks(MONTH_MAX) + windows.length().ticks();
    double spanMs = (double) windows.times().last() - windows.times().first();
    if (spanMs / stepMs > WINDOWS_MAX || Math.min(lengthMs, spanMs) / stepMs > OVERLAPPING_MAX) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          ("GROUP BY allows at most %d windows, of which at most %d may overlap. Use a"
                  + " longer step or a shorter time range.")
              .formatted(WINDOWS_MAX, OVERLAPPING_MAX));
    }
  }

  private TimeWindow at(long window) {
    long startMs = later(originMs, window, windows.step(), 0, windows.length());
    // The length of a month depends on its date, so it is added to the origin.
    long endMs =
        windows.step().months() == 0
            ? later(startMs, 0, windows.step(), 1, windows.length())
            : later(originMs, window, windows.step(), 1, windows.length());
    long lastMs = windows.times().last();
    if (windows.endsIncluded()) {
      return startMs >= lastMs
          ? null
          : new TimeWindow(startMs + 1, Math.min(endMs, lastMs), Math.min(endMs, lastMs));
    }
    return startMs > lastMs ? null : new TimeWindow(startMs, Math.min(endMs - 1, lastMs), startMs);
  }

  /**
   * The calendar window that contains a time. The first window starts at its midnight even if the
   * time range starts later, because no rows are read outside of the range.
   */
  private TimeWindow around(long timeMs) {
    long startMs = windows.calendar().start(timeMs);
    long endMs = windows.calendar().nextStart(timeMs);
    long lastMs = windows.times().last();
    return windows.endsIncluded()
        ? new TimeWindow(startMs + 1, Math.min(endMs, lastMs), endMs)
        : new TimeWindow(
            startMs, endMs == Long.MAX_VALUE ? lastMs : Math.min(endMs - 1, lastMs), startMs);
  }

  /** Returns the latest window that would begin by a time that precedes the first window. */
  public TimeWindow latestBy(long time) {
    if (windows.calendar() != null) {
      return around(windows.endsIncluded() ? time - 1 : time);
    }
    long tooLate = 0;
    long early = -1;
    while (early > Long.MIN_VALUE / 2 && beginsAfter(early, time)) {
      tooLate = early;
      early *= 2;
    }
    while (tooLate - early > 1) {
      long middle = early + (tooLate - early) / 2;
      if (beginsAfter(middle, time)) {
        tooLate = middle;
      } else {
        early = middle;
      }
    }
    // The start of the earliest windows can be out of range.
    return at(early) == null ? at(tooLate) : at(early);
  }

  private boolean beginsAfter(long window, long time) {
    TimeWindow found = at(window);
    return found != null && found.firstMs() > time;
  }

  private TimeWindow after(TimeWindow window) {
    if (windows.calendar() == null) {
      return at(++index);
    }
    return window.lastMs() == windows.times().last()
        ? null
        : around(windows.endsIncluded() ? window.lastMs() : window.lastMs() + 1);
  }

  /** Adds steps and lengths to a moment; returns the end of time on overflow. */
  private long later(
      long fromMs, long steps, CalendarDuration step, long lengths, CalendarDuration length) {
    try {
      long months =
          Math.addExact(Math.multiplyExact(steps, step.months()), lengths * length.months());
      // The steps together can exceed a long although their end does not, so they are added in
      // halves.
      long half = Math.multiplyExact(steps / 2, step.ticks());
      long time = months == 0 ? fromMs : monthsLater(fromMs, months);
      time = Math.addExact(Math.addExact(time, half), half);
      return Math.addExact(Math.addExact(time, steps % 2 * step.ticks()), lengths * length.ticks());
    } catch (ArithmeticException | DateTimeException beyondTime) {
      return Long.MAX_VALUE;
    }
  }

  /** Adds months; the last day of a month leads to the last day of the other, as in IoTDB. */
  private long monthsLater(long fromMs, long months) {
    ZonedDateTime from = timeBase.dateTime(fromMs);
    boolean lastDay = from.getDayOfMonth() == from.toLocalDate().lengthOfMonth();
    ZonedDateTime to = from.plusMonths(months);
    return timeBase.timestamp(lastDay ? to.with(TemporalAdjusters.lastDayOfMonth()) : to);
  }

  /** Estimates the number of windows that follow, from 1 up to a limit. Some must follow. */
  int remaining(int limit) {
    double step = stepMin(windows, timeBase.precision());
    double span = (double) windows.times().last() - (double) next.firstMs();
    return (int) Math.min(limit, span / step + 1);
  }

  private static double stepMin(GroupBy.Windows windows, TimePrecision precision) {
    return (double) windows.step().months() * precision.ticks(MONTH_MIN) + windows.step().ticks();
  }

  @Override
  public boolean hasNext() {
    return next != null;
  }

  @Override
  public TimeWindow next() {
    if (next == null) {
      throw new NoSuchElementException();
    }
    TimeWindow window = next;
    next = after(window);
    return window;
  }
}
