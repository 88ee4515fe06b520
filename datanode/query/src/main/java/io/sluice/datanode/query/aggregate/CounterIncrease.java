package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup.Point;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code counter_increase}: the sum of the steps that lead to the rows of a group. Rows must be
 * added, and accumulators merged, in ascending order of time.
 */
final class CounterIncrease implements Accumulator {
  /** The arguments of a row that stands for several points. */
  private static final List<Statistic> STATISTICS =
      List.of(Statistic.FIRST_FINITE, Statistic.LAST_FINITE, Statistic.INCREASE);

  static final AggregateFunction FUNCTION =
      new AggregateFunction() {
        @Override
        public boolean coversTime() {
          return true;
        }

        @Override
        public Aggregation of(List<TSDataType> types, Attributes attributes)
            throws StatusException {
          return of(types, attributes, null);
        }

        @Override
        public Aggregation of(List<TSDataType> types, Attributes attributes, PointLookup lookup)
            throws StatusException {
          Arguments.require(1, types, attributes);
          Arguments.requireNumber(types.get(0), attributes);
          StepRule counter = ruleOf(attributes);
          if (lookup == null) {
            throw attributes.refusal(
                "is not allowed if its argument or the WHERE clause contains a function of several rows or a user-defined function");
          }
          var adjacent = new AdjacentPoints(lookup.finite(), Long.MAX_VALUE);
          return new Aggregation(
              TSDataType.DOUBLE,
              () -> new CounterIncrease(counter, adjacent),
              true,
              Optional.of(Reach.ofDifference(lookup.finite())),
              Optional.of(new Aggregation.Steps(STATISTICS, counter)));
        }
      };

  private final StepRule counter;
  private final AdjacentPoints adjacent;

  /** Both are null until a point is added. */
  private Point first;

  private Point last;

  /** The point before {@link #first} among the rows of the query; null if there is none. */
  private Point previous;

  private boolean hasPoints;
  private double increase;

  static StepRule ruleOf(Attributes attributes) throws StatusException {
    attributes.requireOnly(List.of("wrapsAt", "tolerance"));
    var rule =
        new StepRule(
            StepRule.PLAIN.holdMax(),
            attributes.number("wrapsAt", 0),
            attributes.number("tolerance", 0));
    if (!(rule.wrapsAt() >= 0 && rule.tolerance() >= 0)) {
      throw attributes.refusal("takes numbers that are not negative as 'wrapsAt' and 'tolerance'");
    }
    return rule;
  }

  private CounterIncrease(StepRule counter, AdjacentPoints adjacent) {
    this.counter = counter;
    this.adjacent = adjacent;
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    Column values = arguments[0];
    for (int row = from; row < to; row++) {
      if (!values.isNull(row) && Double.isFinite(values.getDouble(row))) {
        Point point = Point.of(times, values, row);
        append(point, adjacent.latest());
        last = point;
        if (arguments.length > 1) {
          last = Point.of(times, arguments[1], row);
          increase += arguments[2].getDouble(row);
        }
      }
    }
    if (last != null) {
      adjacent.added(last, times, values, times.getPositionCount());
    }
  }

  @Override
  public void merge(Accumulator other) {
    var later = (CounterIncrease) other;
    if (later.first != null) {
      append(later.first, later.previous);
      last = later.last;
      join(later);
    }
  }

  private void append(Point point, Point itsPrevious) {
    if (first == null) {
      first = point;
      previous = itsPrevious;
      hasPoints = true;
    } else {
      increase += counter.increase(last.value(), point.value());
    }
  }

  @Override
  public void join(Accumulator other) {
    increase += ((CounterIncrease) other).increase;
    hasPoints |= ((CounterIncrease) other).hasPoints;
  }

  @Override
  public void bound(TimeRange window, boolean endIncluded) throws StatusException {
    if (first != null) {
      Point before = previous == null ? adjacent.beforeFirst(window) : previous;
      increase += before == null ? 0 : counter.increase(before.value(), first.value());
    }
  }

  @Override
  public void write(ColumnBuilder results) {
    if (hasPoints) {
      results.writeDouble(increase);
    } else {
      results.appendNull();
    }
  }
}
