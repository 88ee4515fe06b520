package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.aggregate.StatisticAggregate;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.operator.Groups;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.tsfile.enums.TSDataType;

/**
 * Computes aggregates from regions' summaries, so that a few numbers are transferred instead of
 * points.
 */
final class SummaryPlan {
  private final Scans scans;
  private final ScanPlan series;
  private final List<Input> inputs = new ArrayList<>();

  /** All aggregates that use a statistic of steps must agree on its rule. */
  private final Map<Statistic, StepRule> rules = new EnumMap<>(Statistic.class);

  /**
   * @param target index of the answer's aggregate
   * @param place of the series
   * @param argument the series, or its cast
   */
  private record Input(
      int target, StatisticAggregate aggregate, int place, TSDataType type, Expression argument) {}

  SummaryPlan(Scans scans) {
    this.scans = scans;
    this.series = scans.plan();
  }

  /** Adds an aggregate; false when it needs points. */
  boolean add(int target, Expression.Call call, Aggregation ofPoints) throws StatusException {
    Expression argument = call.arguments().get(0);
    boolean cast =
        argument instanceof Expression.Call inner && inner.name().equalsIgnoreCase("cast");
    if (!((cast ? argument.parts().get(0) : argument) instanceof Expression.Series one)
        || call.arguments().size() > 1) {
      return false;
    }
    SelectedSeries.Found found = scans.found(one);
    TSDataType stored = found.series().spec().type();
    TSDataType type = applied(argument, new InputColumn(0, stored)).type();
    // Statistics already count booleans as 0 and 1. Other casts can change a sum.
    if (cast && !(stored == TSDataType.BOOLEAN && Order.numeric(type))) {
      return false;
    }
    StatisticAggregate aggregate =
        ofPoints.steps().isPresent()
            ? new StatisticAggregate(ofPoints, List.of(ofPoints.steps().get().statistics()))
            : StatisticAggregate.of(
                call.name(), type, Constants.attributes(call, scans.timeBase()));
    if (aggregate == null
        || !isAvailable(aggregate, stored)
        || !ofPoints.steps().map(this::adopt).orElse(true)) {
      return false;
    }
    inputs.add(new Input(target, aggregate, series.place(found), stored, argument));
    return true;
  }

  private boolean isAvailable(StatisticAggregate aggregate, TSDataType stored) {
    return aggregate.inputs().stream().flatMap(List::stream).allMatch(one -> one.isIndexed(stored))
        || scans.hasAllStatistics();
  }

  private boolean adopt(Aggregation.Steps steps) {
    return steps.statistics().stream()
        .allMatch(one -> rules.computeIfAbsent(one, first -> steps.rule()).equals(steps.rule()));
  }

  private StepRule rule() {
    StepRule counters = rules.getOrDefault(Statistic.INCREASE, StepRule.PLAIN);
    return new StepRule(
        rules.getOrDefault(Statistic.AREA, StepRule.PLAIN).holdMax(),
        counters.wrapsAt(),
        counters.tolerance());
  }

  /** Compiles an argument with a column in the place of its series. */
  private ColumnExpression applied(Expression argument, InputColumn values) throws StatusException {
    return new ExpressionCompiler(
            part -> part instanceof Expression.Series ? values : null, scans.userCalls())
        .compile(argument);
  }

  boolean isEmpty() {
    return inputs.isEmpty();
  }

  /** For each column of the groups, the index of the answer's aggregate. */
  List<Integer> targets() {
    return inputs.stream().map(Input::target).distinct().toList();
  }

  private List<Statistic> statistics() {
    TreeSet<Statistic> wanted = new TreeSet<>();
    inputs.forEach(input -> input.aggregate().inputs().forEach(wanted::addAll));
    return List.copyOf(wanted);
  }

  /** A row for each pane that has points. */
  RowBlocks open(TimeRange times, Panes panes) throws StatusException {
    return scans
        .profile()
        .measure("Scan statistics", series.summarize(times, panes, statistics(), rule()));
  }

  Groups groups() throws StatusException {
    List<Statistic> statistics = statistics();
    AnswerColumns columns = new AnswerColumns();
    for (Input input : inputs) {
      List<List<ColumnExpression>> arguments = new ArrayList<>();
      for (List<Statistic> one : input.aggregate().inputs()) {
        arguments.add(columns(input, one, statistics));
      }
      columns.add(input.target(), input.aggregate().aggregation(), arguments);
    }
    return columns.groups();
  }

  private List<ColumnExpression> columns(Input input, List<Statistic> wanted, List<Statistic> all)
      throws StatusException {
    List<ColumnExpression> columns = new ArrayList<>();
    for (Statistic statistic : wanted) {
      var column =
          new InputColumn(
              input.place() * all.size() + all.indexOf(statistic), statistic.type(input.type()));
      columns.add(column.type() == TSDataType.BOOLEAN ? applied(input.argument(), column) : column);
    }
    return columns;
  }
}
