package io.sluice.datanode.continuous;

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
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The windows of a continuous query over all time. A window is named by its start. */
sealed interface WindowGrid {
  /** Returns the latest start at or before a time. */
  long startAtOrBefore(long timeMs);

  /** Returns the first window that ends after a time. */
  long firstEndingAfter(long timeMs);

  /** Returns the time directly after a window. */
  long end(long startMs);

  /** Returns the usual distance between two starts. */
  long stepMs();

  /** Returns a length that no window exceeds. */
  long lengthMs();

  /** Returns the starts of the windows that overlap a range. */
  default TimeRange touching(TimeRange times) {
    return new TimeRange(firstEndingAfter(times.first()), startAtOrBefore(times.last()));
  }

  /** Returns the last window that ends at or before a time. */
  default long lastEndingBy(long timeMs) {
    return startAtOrBefore(firstEndingAfter(timeMs) - 1);
  }

  /** Windows that begin at whole steps from an origin. */
  record Regular(long originMs, long stepMs, long lengthMs) implements WindowGrid {
    @Override
    public long startAtOrBefore(long timeMs) {
      return timeMs - Math.floorMod(timeMs - originMs, stepMs);
    }

    @Override
    public long firstEndingAfter(long timeMs) {
      return startAtOrBefore(timeMs - lengthMs) + stepMs;
    }

    @Override
    public long end(long startMs) {
      return startMs + lengthMs;
    }
  }

  /** The days, weeks or months of a time zone. */
  record OfCalendar(CalendarWindows calendar) implements WindowGrid {
    private static final long MONTH_MS_MAX = TimeUnit.DAYS.toMillis(31);
    private static final long CLOCK_CHANGE_MS_MAX = TimeUnit.HOURS.toMillis(2);

    @Override
    public long startAtOrBefore(long timeMs) {
      return calendar.start(timeMs);
    }

    @Override
    public long firstEndingAfter(long timeMs) {
      return calendar.start(timeMs);
    }

    @Override
    public long end(long startMs) {
      return calendar.nextStart(startMs);
    }

    @Override
    public long stepMs() {
      CalendarDuration length = calendar.nominalLength();
      return length.months() * MONTH_MS_MAX + length.millis();
    }

    @Override
    public long lengthMs() {
      return stepMs() + CLOCK_CHANGE_MS_MAX;
    }
  }

  /**
   * Returns the windows of a query, or nothing if its results depend on the time range of a run.
   *
   * @param runFromMs the start of the range of any run
   */
  static Optional<WindowGrid> of(
      ContinuousQueryStatement.Create definition, long runFromMs, ZoneId zone) {
    Select query = definition.query().query();
    if (!(query.groupBy().rows() instanceof GroupBy.Windows windows) || relatesWindows(query)) {
      return Optional.empty();
    }
    var month = new CalendarDuration(1, 0);
    if (windows.calendar() != null) {
      return Optional.of(new OfCalendar(windows.calendar()));
    } else if (windows.length().equals(month) && windows.step().equals(month)) {
      return Optional.of(new OfCalendar(new CalendarWindows(CalendarWindows.Unit.MONTH, zone)));
    } else if (windows.length().months() > 0 || windows.step().months() > 0) {
      return Optional.empty();
    }
    long stepMs = windows.step().millis();
    // Up to version 0.3.0, each run began a window. Those windows stay where they form a grid.
    long originMs = definition.everyMs() % stepMs == 0 ? runFromMs : definition.boundaryMs();
    return Optional.of(new Regular(originMs, stepMs, windows.length().millis()));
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
