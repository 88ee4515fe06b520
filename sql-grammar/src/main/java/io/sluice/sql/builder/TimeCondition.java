package io.sluice.sql.builder;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.refusal.ParseRefusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts a condition on time alone into a set of times. */
public final class TimeCondition {
  /** Each range costs one pass over the series. */
  private static final int RANGES_MAX = 100;

  private TimeCondition() {}

  static List<TimeRange> ranges(Expression condition) {
    List<TimeRange> ranges =
        of(condition)
            .orElseThrow(
                () ->
                    ParseRefusal.semantic(
                        "This WHERE clause accepts one filter, or comparisons of time with constants, such as time > now() - 1h"))
            .ranges();
    if (ranges.size() > RANGES_MAX) {
      throw ParseRefusal.semantic(
          "The time condition has more than %d separate ranges. Use fewer, wider ones."
              .formatted(RANGES_MAX));
    }
    return ranges;
  }

  /** Returns nothing unless the condition only compares time with constants. */
  public static Optional<TimeSet> of(Expression condition) {
    if (condition instanceof Expression.Or or) {
      return union(or.parts().stream().map(TimeCondition::of));
    } else if (condition instanceof Expression.And and) {
      return complement(union(and.parts().stream().map(part -> complement(of(part)))));
    } else if (condition instanceof Expression.Not not) {
      return complement(of(not.value()));
    } else if (condition instanceof Expression.Compare compare
        && compare.operator() == Comparison.NOT_EQUAL) {
      return complement(equal(compare.left(), compare.right()));
    } else if (condition instanceof Expression.Between between && between.negated()) {
      return complement(
          of(new Expression.Between(between.value(), between.from(), between.to(), false)));
    } else if (condition instanceof Expression.In in) {
      Optional<TimeSet> listed = union(in.options().stream().map(one -> equal(in.value(), one)));
      return in.negated() ? complement(listed) : listed;
    }
    Where where = Where.of(condition);
    return where.rows() == null ? Optional.of(TimeSet.of(where.times())) : Optional.empty();
  }

  private static Optional<TimeSet> equal(Expression left, Expression right) {
    return of(new Expression.Compare(left, Comparison.EQUAL, right));
  }

  private static Optional<TimeSet> union(Stream<Optional<TimeSet>> parts) {
    List<Optional<TimeSet>> sets = parts.toList();
    return sets.stream().allMatch(Optional::isPresent)
        ? Optional.of(
            new TimeSet(sets.stream().flatMap(set -> set.orElseThrow().ranges().stream()).toList()))
        : Optional.empty();
  }

  private static Optional<TimeSet> complement(Optional<TimeSet> times) {
    return times.map(TimeSet.of(TimeRange.ALL)::minus);
  }
}
