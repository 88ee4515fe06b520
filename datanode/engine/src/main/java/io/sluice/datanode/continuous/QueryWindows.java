package io.sluice.datanode.continuous;

import io.sluice.common.time.TimeBase;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import java.time.Duration;
import java.util.Optional;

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
    if (!(query.groupBy().rows() instanceof GroupBy.Windows windows)
        || RunBorders.followsClock(query)) {
      return Optional.empty();
    }
    if (windows.calendar() != null) {
      return Optional.of(new OfCalendar(windows.calendar()));
    } else if (windows.step().months() > 0) {
      return Optional.of(new OfCalendar(new CalendarWindows(CalendarWindows.Unit.MONTH, base)));
    }
    long stepTicks = windows.step().ticks();
    // Up to version 0.3.0, each run began a window. Those windows stay where they form a grid.
    boolean runsBegin = base.precision().fromMs(definition.everyMs()) % stepTicks == 0;
    long origin = base.precision().fromMs(runsBegin ? runFromMs : definition.boundaryMs());
    return Optional.of(new WindowGrid.Regular(origin, stepTicks, windows.length().ticks()));
  }
}
