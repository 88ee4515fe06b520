package io.sluice.datanode.query.into;

import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.scalar.Difference;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether the borders of its runs affect the results of a continuous query. */
public final class RunBorders {
  private static final CalendarDuration MONTH = new CalendarDuration(1, 0);

  /** The functions that return the starts of periods. */
  private static final Set<String> PERIOD_FUNCTIONS =
      Set.of("zero_count", "non_zero_count", "zero_duration", "non_zero_duration", "change_points");

  private static final String BUCKETS = "equal_size_bucket_agg_sample";

  /** A year has calendar windows of every length. */
  private static final Instant YEAR_START = Instant.parse("2028-01-01T00:00:00Z");

  private static final Instant YEAR_END = Instant.parse("2029-01-01T00:00:00Z");

  private RunBorders() {}

  /** Returns whether each run stores the results of exactly its RANGE, which they depend on. */
  public static boolean followsClock(Select query) {
    return !(query.groupBy().rows() instanceof GroupBy.Windows windows)
        || relatingClause(query).isPresent()
        || (countsMonths(windows)
            && !(windows.length().equals(MONTH) && windows.step().equals(MONTH)));
  }

  /** Returns why a query would store false or repeated periods, and what to use instead. */
  public static Optional<String> falsePeriods(
      ContinuousQueryStatement.Create create, TimePrecision precision) {
    Select query = create.query().query();
    Optional<String> periods = periodClause(query);
    long spanMs = create.startOffsetMs() - create.endOffsetMs();
    if (periods.isPresent()) {
      return Optional.of(
          "Each run reads only its RANGE, so %s would cut periods at the borders of the runs, and store false starts or the same period again. Run the SELECT when you need the periods, or store totals for time windows, such as time_integral(running) with HOLD GROUP BY (1h)."
              .formatted(periods.get()));
    } else if (spanMs > create.everyMs() && functions(query).anyMatch(BUCKETS::equals)) {
      return Optional.of(
          "Overlapping runs would store the same rows in different buckets of %s. Use GROUP BY with time windows, or a RANGE that equals EVERY."
              .formatted(BUCKETS));
    }
    return query.groupBy().rows() instanceof GroupBy.Windows windows && followsClock(query)
        ? falseWindows(create, windows, precision)
        : Optional.empty();
  }

  private static Optional<String> periodClause(Select query) {
    GroupBy.Rows rows = query.groupBy().rows();
    if (rows instanceof GroupBy.Condition) {
      return Optional.of("GROUP BY CONDITION");
    } else if (rows instanceof GroupBy.Variation) {
      return Optional.of("GROUP BY VARIATION");
    } else if (rows instanceof GroupBy.Session) {
      return Optional.of("GROUP BY SESSION");
    } else if (rows instanceof GroupBy.Count) {
      return Optional.of("GROUP BY COUNT");
    }
    return functions(query).filter(PERIOD_FUNCTIONS::contains).findFirst();
  }

  /** The result that stays is that of the last run in whose range the window begins. */
  private static Optional<String> falseWindows(
      ContinuousQueryStatement.Create create, GroupBy.Windows windows, TimePrecision precision) {
    if (countsMonths(windows)) {
      return Optional.of(
          "Each run would begin its months at the start of its RANGE, and store incomplete or overlapping windows. Store single months with GROUP BY (1mo) and no clause that relates windows, and combine them when you query them.");
    }
    long every = precision.fromMs(create.everyMs());
    long span = precision.fromMs(create.startOffsetMs() - create.endOffsetMs());
    String clause = relatingClause(create.query().query()).orElseThrow();
    String cut = "the end of that range would cut a window";
    if (windows.calendar() != null) {
      long runStart = precision.fromMs(create.boundaryMs() - create.startOffsetMs());
      return isCut(windows.calendar(), runStart, every, span)
          ? Optional.of(message(clause, cut, "make RANGE as long as the longest window plus EVERY"))
          : Optional.empty();
    }
    long step = windows.step().ticks();
    String remedy = "use the step of the windows as EVERY, and at least their length as RANGE";
    if (span > every && every % step != 0) {
      return Optional.of(
          message(clause, "the runs would store the same time under different timestamps", remedy));
    }
    long lastStart = (Math.min(every, span) - 1) / step * step;
    return windows.length().ticks() > span - lastStart
        ? Optional.of(message(clause, cut, remedy))
        : Optional.empty();
  }

  private static String message(String clause, String effect, String remedy) {
    return "Each run reads only its RANGE because of %1$s, and %2$s. Omit %1$s, or %3$s."
        .formatted(clause, effect, remedy);
  }

  private static boolean isCut(CalendarWindows calendar, long runStart, long every, long span) {
    TimePrecision precision = calendar.base().precision();
    long end = precision.timestamp(YEAR_END);
    for (long start = calendar.start(precision.timestamp(YEAR_START));
        start < end;
        start = calendar.nextStart(start)) {
      long covered = span - Math.floorMod(start - runStart, every);
      if (covered > 0 && covered < calendar.nextStart(start) - start) {
        return true;
      }
    }
    return false;
  }

  private static boolean countsMonths(GroupBy.Windows windows) {
    return windows.calendar() == null
        && (windows.length().months() > 0 || windows.step().months() > 0);
  }

  /** Returns what makes the result of a window depend on other windows. */
  private static Optional<String> relatingClause(Select query) {
    if (!(query.fill() == null || query.fill() instanceof Fill.With)) {
      return Optional.of("FILL");
    } else if (!query.orderBy().isEmpty()) {
      return Optional.of("ORDER BY");
    } else if (!query.rows().equals(Slice.ALL)) {
      return Optional.of("LIMIT or OFFSET");
    }
    return rangeDependentFunction(query);
  }

  /** Returns the names of all functions that a query calls, in lower case. */
  public static Stream<String> functions(Select query) {
    return query
        .expressions()
        .flatMap(RunBorders::calls)
        .map(call -> call.name().toLowerCase(Locale.ROOT));
  }

  /** Returns a function whose results depend on where a run begins. */
  public static Optional<String> rangeDependentFunction(Select query) {
    return Stream.concat(
            Stream.of(query.where(), query.having()),
            query.columns().stream().map(Select.Column::value))
        .flatMap(RunBorders::calls)
        .filter(
            call ->
                ScalarFunctions.relatesPoints(call.name()) && !startsFromPreviousRow(call, query))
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
}
