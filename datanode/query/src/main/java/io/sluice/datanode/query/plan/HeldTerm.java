package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.aggregate.CounterReadings;
import io.sluice.datanode.query.aggregate.HeldAggregate;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.held.HeldCounter;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.datanode.query.held.IntervalColumns;
import io.sluice.datanode.query.operator.AggregatedColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.series.CounterRule;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** The aggregates of held values that have the same argument and the same condition. */
final class HeldTerm {
  private final Key key;
  private final Scans scans;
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

  HeldTerm(Key key, Scans scans, HeldScan scan) throws StatusException {
    this.scans = scans;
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
        && (!isCounter() || scans.isAvailable(Statistic.RUN_INCREASE, value().type()))
        && Statistic.LAST.known(value().type())
        && columns.stream().allMatch(IntervalColumn::isSummarized);
  }

  private boolean isCounter() {
    return columns.contains(IntervalColumn.INCREASE);
  }

  /** Returns the rule for the statistics of a series whose values hold for so many ticks. */
  StepRule stepRule(long ticksMax) {
    return isCounter()
        ? new StepRule((double) ticksMax, key.counter().wrapsAt(), key.counter().tolerance())
        : new StepRule((double) ticksMax, 0, 0);
  }

  /**
   * Returns the counter for a range, given the states before its start. Returns null if no
   * aggregate needs one.
   */
  HeldCounter counterBefore(long time, List<HeldValue> states) throws StatusException {
    if (!isCounter()) {
      return null;
    }
    HeldCounter.Rejected rejected = rejected();
    CounterRule rule = counterRule(rejected);
    return new HeldCounter(
        rejected,
        new CounterReadings(rule, HeldLookup.around(scan, followed(rejected), time, states)),
        new CounterReadings(rule, HeldLookup.of(scan, value())),
        time);
  }

  /** Returns the values from which the steps of the counter are computed. */
  CounterReadings readings() {
    HeldCounter.Rejected rejected = rejected();
    return new CounterReadings(counterRule(rejected), HeldLookup.of(scan, followed(rejected)));
  }

  /** A dip cannot wait for the next change if that change may not count. */
  private CounterRule counterRule(HeldCounter.Rejected rejected) {
    CounterRule rule = CounterRule.of(key.counter(), value().type());
    return rejected == HeldCounter.Rejected.BYPASSED ? rule.withImmediateDips() : rule;
  }

  private ColumnExpression followed(HeldCounter.Rejected rejected) {
    return key.condition() == null || rejected == HeldCounter.Rejected.FOLLOWED
        ? value()
        : new IntervalColumns(argument, null).column(IntervalColumn.VALUE);
  }

  private HeldCounter.Rejected rejected() {
    boolean isState = value().type() == TSDataType.BOOLEAN;
    Set<SeriesKey> own = new HashSet<>();
    for (SeriesKey series : keysOf(key.value())) {
      own.add(new SeriesKey(series.device(), Quality.measurementOf(series.measurement())));
      if (!isState) {
        own.add(series);
      }
    }
    if (own.containsAll(keysOf(key.condition()))
        && Expression.flatten(key.condition()).noneMatch(Expression.Time.class::isInstance)) {
      return HeldCounter.Rejected.IGNORED;
    }
    return isState ? HeldCounter.Rejected.FOLLOWED : HeldCounter.Rejected.BYPASSED;
  }

  private List<SeriesKey> keysOf(Expression expression) {
    return Lineages.series(expression)
        .map(scans::found)
        .filter(Objects::nonNull)
        .map(SelectedSeries.Found::key)
        .toList();
  }

  /** Returns the expressions that compute {@link #columns} from the rows of the scan. */
  List<ColumnExpression> expressions(HeldCounter counter) {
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
