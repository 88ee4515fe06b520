package io.sluice.sql.builder;

import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.refusal.ParseRefusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Converts a condition on time alone into ascending, disjoint ranges. */
final class TimeCondition {
  /** Each range costs one pass over the series. */
  private static final int RANGES_MAX = 100;

  private TimeCondition() {}

  static List<TimeRange> ranges(Expression condition) {
    List<TimeRange> ranges = of(condition);
    if (ranges.size() > RANGES_MAX) {
      throw ParseRefusal.semantic(
          "The time condition has more than %d separate ranges. Use fewer, wider ones."
              .formatted(RANGES_MAX));
    }
    return ranges;
  }

  private static List<TimeRange> of(Expression condition) {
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
      List<TimeRange> listed = union(in.options().stream().map(one -> equal(in.value(), one)));
      return in.negated() ? complement(listed) : listed;
    }
    Where where = Where.of(condition);
    if (where.rows() != null) {
      throw ParseRefusal.semantic(
          "This WHERE clause accepts one filter, or comparisons of time with constants, such as time > now() - 1h");
    }
    return where.times().empty() ? List.of() : List.of(where.times());
  }

  private static List<TimeRange> equal(Expression left, Expression right) {
    return of(new Expression.Compare(left, Comparison.EQUAL, right));
  }

  private static List<TimeRange> union(Stream<List<TimeRange>> parts) {
    List<TimeRange> merged = new ArrayList<>();
    for (TimeRange next :
        parts.flatMap(List::stream).sorted(Comparator.comparingLong(TimeRange::first)).toList()) {
      int last = merged.size() - 1;
      if (last >= 0 && merged.get(last).overlaps(next)) {
        merged.set(last, merged.get(last).span(next));
      } else {
        merged.add(next);
      }
    }
    return merged;
  }

  private static List<TimeRange> complement(List<TimeRange> ranges) {
    List<TimeRange> gaps = new ArrayList<>();
    long first = Long.MIN_VALUE;
    for (TimeRange range : ranges) {
      if (range.first() > first) {
        gaps.add(new TimeRange(first, range.first() - 1));
      }
      if (range.last() == Long.MAX_VALUE) {
        return gaps;
      }
      first = range.last() + 1;
    }
    gaps.add(new TimeRange(first, Long.MAX_VALUE));
    return gaps;
  }
}
