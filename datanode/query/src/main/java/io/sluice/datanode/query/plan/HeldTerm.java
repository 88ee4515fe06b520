package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.HeldAggregate;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.held.Counter;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.datanode.query.held.IntervalColumns;
import io.sluice.datanode.query.operator.AggregatedColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The aggregates of held values that have the same argument and the same condition. */
final class HeldTerm {
  private final Key key;
  private final HeldScan scan;
  private final List<Integer> targets = new ArrayList<>();
  private final List<HeldAggregate> aggregates = new ArrayList<>();
  private final Set<IntervalColumn> columns = EnumSet.noneOf(IntervalColumn.class);
  private IntervalColumns.Argument argument;

  /** What the aggregates have in common. The condition may be null. */
  record Key(List<Expression> arguments, Expression condition, StepRule counter) {
    /** Returns the argument by which rows count. */
    Expression value() {
      return arguments.get(arguments.size() - 1);
    }
  }

  HeldTerm(Key key, HeldScan scan) throws StatusException {
    this.key = key;
    this.scan = scan;
    ColumnExpression value = scan.compile(key.value());
    Expression other = key.arguments().get(0);
    this.argument =
        new IntervalColumns.Argument(
            value,
            key.arguments().size() == 1 ? value : scan.compiler().compile(other),
            scan.condition(key.condition()),
            null);
  }

  /** Adds an aggregate. Only a series can be the argument of one that counts points. */
  void add(int target, HeldAggregate aggregate) {
    targets.add(target);
    aggregates.add(aggregate);
    columns.addAll(aggregate.columns());
    if (aggregate.columns().contains(IntervalColumn.POINTS)) {
      argument =
          new IntervalColumns.Argument(
              argument.value(),
              argument.other(),
              argument.condition(),
              scan.pointsOf((Expression.Series) key.value()));
    }
  }

  HeldScan scan() {
    return scan;
  }

  ColumnExpression value() {
    return argument.value();
  }

  List<Integer> targets() {
    return targets;
  }

  List<IntervalColumn> columns() {
    return List.copyOf(columns);
  }

  /** Returns whether the statistics of one series can provide all columns. */
  boolean isSummarized() {
    return key.condition() == null
        && key.value() instanceof Expression.Series
        && key.counter().equals(StepRule.PLAIN)
        && Statistic.LAST.known(value().type())
        && columns.stream().allMatch(IntervalColumn::isSummarized);
  }

  /** Returns the counter as of just before a time, given the states at that time. */
  Counter counterBefore(long time, List<HeldValue> states) throws StatusException {
    boolean needed = columns.contains(IntervalColumn.INCREASE);
    return new Counter(key.counter(), needed ? scan.lastKnown(value(), time, states) : Double.NaN);
  }

  /** Returns the expressions that compute {@link #columns} from the rows of the scan. */
  List<ColumnExpression> expressions(Counter counter) {
    var intervals = new IntervalColumns(argument, counter);
    return columns.stream().map(intervals::column).toList();
  }

  /**
   * Returns one aggregated column for each target, given an expression for each of {@link
   * #columns}.
   */
  List<AggregatedColumn> aggregated(List<? extends ColumnExpression> expressions) {
    List<IntervalColumn> all = columns();
    List<AggregatedColumn> aggregated = new ArrayList<>();
    for (HeldAggregate aggregate : aggregates) {
      List<ColumnExpression> arguments = new ArrayList<>();
      aggregate.columns().forEach(column -> arguments.add(expressions.get(all.indexOf(column))));
      aggregated.add(new AggregatedColumn(List.of(aggregate.aggregation()), List.of(arguments)));
    }
    return aggregated;
  }
}
