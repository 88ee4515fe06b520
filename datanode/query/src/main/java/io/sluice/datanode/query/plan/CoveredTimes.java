package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.sql.builder.TimeCondition;
import io.sluice.sql.expression.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A WHERE clause as an aggregate over time sees it. Such an aggregate connects the rows on both
 * sides of a rejected row, but must not cover an excluded period.
 *
 * @param rows the conditions that reject single rows, or null
 */
record CoveredTimes(TimeSet periods, Expression rows) {
  /** Splits a condition, which may be null. Throws if it excludes periods that cannot be listed. */
  static CoveredTimes of(Expression where, Expression.Call call) throws StatusException {
    TimeSet periods = TimeSet.of(TimeRange.ALL);
    List<Expression> rows = new ArrayList<>();
    for (Expression part :
        where instanceof Expression.And ? where.parts() : Stream.ofNullable(where).toList()) {
      if (Expression.flatten(part).noneMatch(Expression.Time.class::isInstance)) {
        rows.add(part);
        continue;
      }
      TimeSet times = TimeCondition.of(part).orElseThrow(() -> unknownPeriods(call));
      if (areSingleRows(times) || areSingleRows(TimeSet.of(TimeRange.ALL).minus(times))) {
        rows.add(part);
      } else {
        periods = periods.intersect(times);
      }
    }
    return new CoveredTimes(
        periods, rows.size() > 1 ? new Expression.And(rows) : rows.stream().findAny().orElse(null));
  }

  private static boolean areSingleRows(TimeSet times) {
    return times.ranges().stream().allMatch(range -> range.first() == range.last());
  }

  private static StatusException unknownPeriods(Expression.Call call) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        call.name()
            + " cannot tell which periods the WHERE clause excludes. Compare time only with constants, and add other conditions with AND."
            + " For a daily shift, use windows, as in GROUP BY ([start, end), 8h, 1d).");
  }
}
