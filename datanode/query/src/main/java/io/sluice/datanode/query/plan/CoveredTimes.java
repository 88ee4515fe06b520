package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.sql.builder.TimeCondition;
import io.sluice.sql.expression.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A WHERE clause as an aggregate over time sees it. Such an aggregate connects the rows on both
 * sides of a rejected row, but must not cover an excluded period.
 *
 * @param rows the conditions that reject single rows, or null
 */
record CoveredTimes(TimeSet periods, Expression rows) {
  private static final TimeSet ALWAYS = TimeSet.of(TimeRange.ALL);

  /** Splits a condition, which may be null. Throws if it excludes periods that cannot be listed. */
  static CoveredTimes of(Expression where, Expression.Call call) throws StatusException {
    TimeSet periods = ALWAYS;
    List<Expression> rows = new ArrayList<>();
    for (Expression part :
        where instanceof Expression.And ? where.parts() : Stream.ofNullable(where).toList()) {
      TimeSet times = possibleTimes(part, /* wanted= */ true, call);
      boolean singleRows = areSingleRows(times) || areSingleRows(ALWAYS.minus(times));
      if (!singleRows) {
        periods = periods.intersect(times);
      }
      if (singleRows || Expression.flatten(part).anyMatch(CoveredTimes::rejectsRows)) {
        rows.add(part);
      }
    }
    return new CoveredTimes(
        periods, rows.size() > 1 ? new Expression.And(rows) : rows.stream().findAny().orElse(null));
  }

  /** Returns the times at which some values give a condition the wanted result. */
  private static TimeSet possibleTimes(Expression condition, boolean wanted, Expression.Call call)
      throws StatusException {
    if (Expression.flatten(condition).noneMatch(Expression.Time.class::isInstance)) {
      return ALWAYS;
    }
    Optional<TimeSet> exact = TimeCondition.of(condition);
    if (exact.isPresent()) {
      return wanted ? exact.get() : ALWAYS.minus(exact.get());
    } else if (condition instanceof Expression.Not not) {
      return possibleTimes(not.value(), !wanted, call);
    } else if (!(condition instanceof Expression.And || condition instanceof Expression.Or)) {
      throw unknownPeriods(call);
    }
    boolean needsAll = (condition instanceof Expression.And) == wanted;
    TimeSet times = needsAll ? ALWAYS : TimeSet.EMPTY;
    for (Expression part : condition.parts()) {
      TimeSet ofPart = possibleTimes(part, wanted, call);
      times = needsAll ? times.intersect(ofPart) : times.union(ofPart);
    }
    return times;
  }

  /**
   * The rows around a plain range give the values at its ends. Those of a negated range are
   * unwanted.
   */
  private static boolean rejectsRows(Expression node) {
    return node instanceof Expression.Series
        || node instanceof Expression.Not
        || (node instanceof Expression.Between between && between.negated());
  }

  private static boolean areSingleRows(TimeSet times) {
    return times.ranges().stream().allMatch(range -> range.first() == range.last());
  }

  private static StatusException unknownPeriods(Expression.Call call) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        call.name()
            + " cannot tell which periods the WHERE clause excludes. Compare time only with constants."
            + " For hours of the day, add HOLD and use hour_of_day(time), or use windows of SHIFT.");
  }
}
