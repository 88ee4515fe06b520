package io.sluice.datanode.continuous;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.query.series.SeriesFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import java.time.Duration;
import java.util.Optional;

/** The windows of a continuous query over all time. A window is named by its start. */
sealed interface WindowGrid {
  /** Returns the latest start at or before a time. */
  long startAtOrBefore(long time);

  /** Returns the first window that ends after a time. */
  long firstEndingAfter(long time);

  /** Returns the time directly after a window. */
  long end(long start);

  /** Returns the usual distance between two starts. */
  long stepTicks();

  /** Returns a length that no window exceeds. */
  long lengthTicks();

  /** Returns the starts of the windows that overlap a range. */
  default TimeRange touching(TimeRange times) {
    return new TimeRange(firstEndingAfter(times.first()), startAtOrBefore(times.last()));
  }

  /** Returns the last window that ends at or before a time. */
  default long lastEndingBy(long time) {
    return startAtOrBefore(firstEndingAfter(time) - 1);
  }

  /** Windows that begin at whole steps from an origin. */
  record Regular(long origin, long stepTicks, long lengthTicks) implements WindowGrid {
    @Override
    public long startAtOrBefore(long time) {
      return time - Math.floorMod(time - origin, stepTicks);
    }

    @Override
    public long firstEndingAfter(long time) {
      return startAtOrBefore(time - lengthTicks) + stepTicks;
    }

    @Override
    public long end(long start) {
      return start + lengthTicks;
    }
  }

  /** The days, weeks or months of a time zone. */
  record OfCalendar(CalendarWindows calendar) implements WindowGrid {
    private static final Duration MONTH_MAX = Duration.ofDays(31);
    private static final Duration CLOCK_CHANGE_MAX = Duration.ofHours(2);

    @Override
    public long startAtOrBefore(long time) {
      return calendar.start(time);
    }

    @Override
    public long firstEndingAfter(long time) {
      return calendar.start(time);
    }

    @Override
    public long end(long start) {
      return calendar.nextStart(start);
    }

    @Override
    public long stepTicks() {
      CalendarDuration length = calendar.nominalLength();
      return length.months() * calendar.base().precision().ticks(MONTH_MAX) + length.ticks();
    }

    @Override
    public long lengthTicks() {
      return stepTicks() + calendar.base().precision().ticks(CLOCK_CHANGE_MAX);
    }
  }

  /**
   * Returns the windows of a query, or nothing if its results depend on the time range of a run.
   *
   * @param runFromMs the start of the range of any run
   */
  static Optional<WindowGrid> of(
      ContinuousQueryStatement.Create definition, long runFromMs, TimeBase base) {
    Select query = definition.query().query();
    if (!(query.groupBy().rows() instanceof GroupBy.Windows windows) || relatesWindows(query)) {
      return Optional.empty();
    }
    var month = new CalendarDuration(1, 0);
    if (windows.calendar() != null) {
      return Optional.of(new OfCalendar(windows.calendar()));
    } else if (windows.length().equals(month) && windows.step().equals(month)) {
      return Optional.of(new OfCalendar(new CalendarWindows(CalendarWindows.Unit.MONTH, base)));
    } else if (windows.length().months() > 0 || windows.step().months() > 0) {
      return Optional.empty();
    }
    long stepTicks = windows.step().ticks();
    // Up to version 0.3.0, each run began a window. Those windows stay where they form a grid.
    boolean runsBegin = base.precision().fromMs(definition.everyMs()) % stepTicks == 0;
    long origin = base.precision().fromMs(runsBegin ? runFromMs : definition.boundaryMs());
    return Optional.of(new Regular(origin, stepTicks, windows.length().ticks()));
  }

  private static boolean relatesWindows(Select query) {
    return !(query.fill() == null || query.fill() instanceof Fill.With)
        || !query.orderBy().isEmpty()
        || !query.rows().equals(Slice.ALL)
        || readsOtherRows(query.where())
        || readsOtherRows(query.having())
        || query.columns().stream().anyMatch(column -> readsOtherRows(column.value()));
  }

  private static boolean readsOtherRows(Expression expression) {
    if (expression instanceof Expression.Call call && readsOtherRows(call.name())) {
      return true;
    }
    return expression != null && expression.parts().stream().anyMatch(part -> readsOtherRows(part));
  }

  private static boolean readsOtherRows(String function) {
    return ScalarFunctions.ofRows(function)
        ? ScalarFunctions.needsOtherRows(function)
        : SeriesFunctions.named(function) != null;
  }
}
