package io.sluice.sql.builder;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import java.util.ArrayList;
import java.util.List;

/**
 * A WHERE in two parts: conditions on time that are one range become that range, since only its
 * rows are read then; everything else is a condition on the row.
 *
 * @param rows what the rows in the range must hold besides; null for nothing
 */
record Where(TimeRange times, Expression rows) {
  /**
   * @param condition null for no WHERE
   */
  static Where of(Expression condition) {
    List<Expression> rest = new ArrayList<>();
    TimeRange times = condition == null ? TimeRange.ALL : split(condition, rest);
    if (rest.isEmpty()) {
      return new Where(times, null);
    }
    return new Where(times, rest.size() == 1 ? rest.get(0) : new Expression.And(List.copyOf(rest)));
  }

  static boolean hasSeries(Expression condition) {
    return condition instanceof Expression.Path
        || condition.parts().stream().anyMatch(Where::hasSeries);
  }

  private static TimeRange split(Expression condition, List<Expression> rest) {
    if (condition instanceof Expression.And and) {
      return and.parts().stream()
          .map(part -> split(part, rest))
          .reduce(TimeRange.ALL, TimeRange::intersect);
    }
    TimeRange range = range(condition);
    if (range == null) {
      rest.add(condition);
      return TimeRange.ALL;
    }
    return range;
  }

  /** Null for what is no range. */
  private static TimeRange range(Expression condition) {
    if (condition instanceof Expression.Compare compare) {
      boolean timeFirst = compare.left() instanceof Expression.Time;
      if (timeFirst || compare.right() instanceof Expression.Time) {
        Long value = moment(timeFirst ? compare.right() : compare.left());
        return value == null
            ? null
            : range(timeFirst ? compare.operator() : compare.operator().turned(), value);
      }
      return null;
    }
    if (condition instanceof Expression.Between between
        && between.value() instanceof Expression.Time
        && !between.negated()) {
      Long from = moment(between.from());
      Long to = moment(between.to());
      return from == null || to == null ? null : new TimeRange(from, to);
    }
    return null;
  }

  private static Long moment(Expression operand) {
    return operand instanceof Expression.Constant constant
            && constant.value() instanceof Literal.Number number
            && number.whole()
        ? Long.valueOf(number.text())
        : null;
  }

  private static TimeRange range(Comparison operator, long value) {
    return switch (operator) {
      case EQUAL -> new TimeRange(value, value);
      case NOT_EQUAL -> null;
      case GREATER_OR_EQUAL -> new TimeRange(value, Long.MAX_VALUE);
      case LESS_OR_EQUAL -> new TimeRange(Long.MIN_VALUE, value);
      case GREATER ->
          value == Long.MAX_VALUE ? TimeRange.NONE : new TimeRange(value + 1, Long.MAX_VALUE);
      case LESS ->
          value == Long.MIN_VALUE ? TimeRange.NONE : new TimeRange(Long.MIN_VALUE, value - 1);
    };
  }
}
