package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.scalar.LocalTimeField;
import io.sluice.sql.builder.TimeCondition;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.CalendarWindows;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * The times at which expressions of {@code time} change. Between them, such an expression is
 * constant like a held value. Applying it to a time returns the last time before the next change.
 */
final class TimeBorders implements LongUnaryOperator {
  private final TimeBase timeBase;
  private final NavigableSet<Long> lastTimes = new TreeSet<>(Set.of(Long.MAX_VALUE));
  private final Set<CalendarWindows> hours = new HashSet<>();

  TimeBorders(TimeBase timeBase) {
    this.timeBase = timeBase;
  }

  /** Adds the changes of an expression. Throws if it can change at every timestamp. */
  void add(Expression expression) throws StatusException {
    if (Expression.flatten(expression).noneMatch(Expression.Time.class::isInstance)) {
      return;
    }
    Optional<TimeSet> times = TimeCondition.of(expression);
    if (times.isPresent()) {
      // The time before the least timestamp wraps around to the greatest.
      times
          .get()
          .ranges()
          .forEach(range -> lastTimes.addAll(List.of(range.first() - 1, range.last())));
    } else if (isLocalTime(expression)) {
      Expression.Call call = DefaultFunction.withAttributes((Expression.DefaultCall) expression);
      hours.add(LocalTimeField.hours(Constants.attributes(call, timeBase)));
    } else if (expression instanceof Expression.Time) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "With HOLD, conditions and aggregates cannot compute with time. Compare it with constants, or use hour_of_day(time) or day_of_week(time). RAW reads the stored points.");
    } else {
      for (Expression part : expression.parts()) {
        add(part);
      }
    }
  }

  private static boolean isLocalTime(Expression expression) {
    return (DefaultFunction.HOUR_OF_DAY.isCalledBy(expression)
            || DefaultFunction.DAY_OF_WEEK.isCalledBy(expression))
        && expression.parts().get(0) instanceof Expression.Time;
  }

  @Override
  public long applyAsLong(long time) {
    long last = lastTimes.ceiling(time);
    for (CalendarWindows zone : hours) {
      last = Math.min(last, Math.max(time, zone.nextStart(time) - 1));
    }
    return last;
  }
}
