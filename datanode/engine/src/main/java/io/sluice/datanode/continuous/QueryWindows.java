package io.sluice.datanode.continuous;

import io.sluice.common.time.TimeBase;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.scalar.Difference;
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
import java.util.stream.Stream;

/** Derives the windows of a continuous query from its statement. */
final class QueryWindows {
  private QueryWindows() {}

  /** The days, weeks or months of a time zone. */
  private record OfCalendar(CalendarWindows calendar) implements WindowGrid {
    private static final Duration MONTH_MAX = Duration.ofDays(31);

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
    public long shortestTicks() {
      return calendar.shortestTicks();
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
    return Optional.of(new WindowGrid.Regular(origin, stepTicks, windows.length().ticks()));
  }

  private static boolean relatesWindows(Select query) {
    return !(query.fill() == null || query.fill() instanceof Fill.With)
        || !query.orderBy().isEmpty()
        || !query.rows().equals(Slice.ALL)
        || rangeDependentFunction(query).isPresent();
  }

  /** Returns a function whose results depend on where a run begins. */
  static Optional<String> rangeDependentFunction(Select query) {
    return Stream.concat(
            Stream.of(query.where(), query.having()),
            query.columns().stream().map(Select.Column::value))
        .flatMap(QueryWindows::calls)
        .filter(call -> readsOtherRows(call.name()) && !startsFromPreviousRow(call, query))
        .map(Expression.Call::name)
        .findFirst();
  }

  private static boolean startsFromPreviousRow(Expression.Call call, Select query) {
    return Difference.usesPreviousValue(call)
        && Stream.concat(calls(call.arguments().get(0)), calls(query.where()))
            .noneMatch(inner -> ScalarFunctions.needsOtherRows(inner.name()));
  }

  /** Returns the calls in an expression, which may be null. */
  private static Stream<Expression.Call> calls(Expression expression) {
    return Expression.flatten(expression)
        .filter(Expression.Call.class::isInstance)
        .map(Expression.Call.class::cast);
  }

  private static boolean readsOtherRows(String function) {
    return ScalarFunctions.ofRows(function)
        ? ScalarFunctions.needsOtherRows(function)
        : SeriesFunctions.named(function) != null;
  }
}
