package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.StatisticAggregate;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.operator.Groups;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.util.ArrayList;
import java.util.List;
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

  /**
   * @param target index of the answer's aggregate
   * @param place of the series
   */
  private record Input(int target, StatisticAggregate aggregate, int place, TSDataType type) {}

  SummaryPlan(Scans scans) {
    this.scans = scans;
    this.series = scans.plan();
  }

  /** Adds an aggregate; false when it needs points. */
  boolean add(int target, Expression.Call call) throws StatusException {
    if (!(call.arguments().get(0) instanceof Expression.Series one)
        || call.arguments().size() > 1) {
      return false;
    }
    SelectedSeries.Found found = scans.found(one);
    TSDataType type = found.series().spec().type();
    StatisticAggregate aggregate =
        StatisticAggregate.of(call.name(), type, Constants.attributes(call, scans.timeBase()));
    if (aggregate == null) {
      return false;
    }
    inputs.add(new Input(target, aggregate, series.place(found), type));
    return true;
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
    return scans.profile().measure("Scan statistics", series.summarize(times, panes, statistics()));
  }

  Groups groups() {
    List<Statistic> statistics = statistics();
    AnswerColumns columns = new AnswerColumns();
    for (Input input : inputs) {
      List<List<ColumnExpression>> arguments = new ArrayList<>();
      for (List<Statistic> one : input.aggregate().inputs()) {
        arguments.add(one.stream().map(each -> column(input, each, statistics)).toList());
      }
      columns.add(input.target(), input.aggregate().aggregation(), arguments);
    }
    return columns.groups();
  }

  private static ColumnExpression column(
      Input input, Statistic statistic, List<Statistic> statistics) {
    int place = input.place() * statistics.size() + statistics.indexOf(statistic);
    return new InputColumn(place, statistic.type(input.type()));
  }
}
