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
import io.sluice.storage.read.MergedRows;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Computes aggregates from regions' summaries, so that a few numbers are transferred instead of
 * points.
 */
final class SummaryPlan {
  /** Each scan holds rows in memory. */
  private static final int SCANS_MAX = 4;

  private final Scans scans;
  private final List<Input> inputs = new ArrayList<>();

  /**
   * Each rule for steps has its own scan, because it can force all series of that scan to read
   * their points.
   */
  private final Map<Optional<Aggregation.Steps>, Scan> byRule = new LinkedHashMap<>();

  private record Scan(ScanPlan series, NavigableSet<Statistic> statistics, StepRule rule) {
    List<TSDataType> types() {
      return Statistic.types(series.types(), List.copyOf(statistics));
    }
  }

  /**
   * @param target index of the answer's aggregate
   * @param place of the series
   * @param argument the series, or its cast
   */
  private record Input(
      int target,
      StatisticAggregate aggregate,
      Scan scan,
      int place,
      TSDataType type,
      Expression argument) {}

  SummaryPlan(Scans scans) {
    this.scans = scans;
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
    TSDataType type = cast ? applied(argument, new InputColumn(0, stored)).type() : stored;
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
        || (byRule.size() == SCANS_MAX && !byRule.containsKey(ofPoints.steps()))) {
      return false;
    }
    Scan scan =
        byRule.computeIfAbsent(
            ofPoints.steps(),
            steps ->
                new Scan(
                    scans.plan(),
                    new TreeSet<>(),
                    steps.map(Aggregation.Steps::rule).orElse(StepRule.PLAIN)));
    aggregate.inputs().forEach(scan.statistics()::addAll);
    inputs.add(new Input(target, aggregate, scan, scan.series().place(found), stored, argument));
    return true;
  }

  private boolean isAvailable(StatisticAggregate aggregate, TSDataType stored) {
    return aggregate.inputs().stream()
        .flatMap(List::stream)
        .allMatch(one -> scans.isAvailable(one, stored));
  }

  /** Compiles an argument with a column in the place of its series. */
  private ColumnExpression applied(Expression argument, InputColumn values) throws StatusException {
    return new ExpressionCompiler(
            part -> part instanceof Expression.Series ? values : null, scans.userCalls())
        .compile(argument);
  }

  int size() {
    return inputs.size();
  }

  /** For each column of the groups, the index of the answer's aggregate. */
  List<Integer> targets() {
    return inputs.stream().map(Input::target).distinct().toList();
  }

  /** A row for each pane that has points. */
  RowBlocks open(TimeRange times, Panes panes) throws StatusException {
    List<MergedRows.Input> parts = new ArrayList<>();
    List<TSDataType> types = new ArrayList<>();
    for (Scan scan : byRule.values()) {
      int first = types.size();
      types.addAll(scan.types());
      parts.add(
          new MergedRows.Input(
              scan.series().summarize(times, panes, List.copyOf(scan.statistics()), scan.rule()),
              IntStream.range(first, types.size()).boxed().toList()));
    }
    return scans
        .profile()
        .measure(
            "Scan statistics",
            parts.size() == 1
                ? parts.get(0).rows()
                : new MergedRows(parts, types, false, ReadOptions.DEFAULT));
  }

  Groups groups() throws StatusException {
    Map<ScanPlan, Integer> firstColumns = new HashMap<>();
    int width = 0;
    for (Scan scan : byRule.values()) {
      firstColumns.put(scan.series(), width);
      width += scan.types().size();
    }
    AnswerColumns columns = new AnswerColumns();
    for (Input input : inputs) {
      List<List<ColumnExpression>> arguments = new ArrayList<>();
      for (List<Statistic> one : input.aggregate().inputs()) {
        arguments.add(columns(input, one, firstColumns.get(input.scan().series())));
      }
      columns.add(input.target(), input.aggregate().aggregation(), arguments);
    }
    return columns.groups();
  }

  private List<ColumnExpression> columns(Input input, List<Statistic> wanted, int firstColumn)
      throws StatusException {
    List<Statistic> all = List.copyOf(input.scan().statistics());
    List<ColumnExpression> columns = new ArrayList<>();
    for (Statistic statistic : wanted) {
      var column =
          new InputColumn(
              firstColumn + input.place() * all.size() + all.indexOf(statistic),
              statistic.type(input.type()));
      columns.add(column.type() == TSDataType.BOOLEAN ? applied(input.argument(), column) : column);
    }
    return columns;
  }
}
