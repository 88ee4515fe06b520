package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.held.HeldCounter;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.datanode.query.held.SummarizedIntervals;
import io.sluice.datanode.query.operator.Groups;
import io.sluice.datanode.query.operator.ProjectedRows;
import io.sluice.datanode.query.operator.WindowBatch;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Computes the aggregates of held series from statistics and rollups. It reads points only in the
 * panes that contain a gap.
 */
final class HeldSummaries {
  /** Up to this length of a range, a gap costs the points of an hour instead of a day. */
  private static final Duration HOURLY_RANGE_MAX = Duration.ofDays(32);

  private final Scans scans;
  private final WindowBatch batch;
  private final TimeRange times;
  private final Panes windowPanes;
  private final List<Series> all = new ArrayList<>();

  /** The progress of one term. */
  private final class Series {
    final HeldTerm term;
    final HeldStates.Input input;
    final HeldValue state;
    final HeldCounter counter;
    final WindowBatch.Source source;

    Series(HeldTerm term, HeldValue state, HeldCounter counter) {
      this.term = term;
      this.input = term.scan().inputs().get(0);
      this.state = state;
      this.counter = counter;
      List<IntervalColumn> columns = term.columns();
      List<InputColumn> places =
          IntStream.range(0, columns.size())
              .mapToObj(i -> new InputColumn(i, columns.get(i).type(term.value().type())))
              .toList();
      this.source = batch.source(new Groups(term.aggregated(places)), term.targets());
    }

    StepRule rule() {
      return term.stepRule(scans.heldStates().ticksMax(input));
    }

    List<Statistic> statistics() {
      return List.copyOf(SummarizedIntervals.statisticsFor(term.columns(), term.value().type()));
    }

    void add(TimeRange range, SummarizedIntervals.Summaries summaries, TimeSet gaps)
        throws StatusException {
      TimeRange left = range;
      for (TimeRange gap : gaps.union(summaries.withNan()).intersect(range).ranges()) {
        addStatistics(left.intersect(TimeRange.before(gap.first())), summaries);
        addPoints(gap);
        left = left.intersect(TimeRange.after(gap.last()));
      }
      addStatistics(left, summaries);
    }

    void addStatistics(TimeRange range, SummarizedIntervals.Summaries summaries)
        throws StatusException {
      if (!range.empty()) {
        source.add(
            new SummarizedIntervals(
                    state, counter, term.columns(), term.value().type(), batch::lastBeforeBorder)
                .of(range, summaries));
      }
    }

    void addPoints(TimeRange range) throws StatusException {
      source.addAll(
          new ProjectedRows(
              term.scan().open(range, List.of(state), batch::lastBeforeBorder),
              term.expressions(counter)));
    }
  }

  /** Prepares the range of a batch, whose borders are also borders of the panes. */
  HeldSummaries(Scans scans, WindowBatch batch, TimeRange times, Panes windowPanes) {
    this.scans = scans;
    this.batch = batch;
    this.times = times;
    this.windowPanes = windowPanes;
  }

  /**
   * Adds a term that {@linkplain HeldTerm#isSummarized is summarized}, with its state before the
   * range.
   */
  void add(HeldTerm term, HeldValue state, HeldCounter counter) {
    all.add(new Series(term, state, counter));
  }

  /** Completes the windows of all terms. */
  void compute() throws StatusException {
    Map<List<Object>, List<Series>> groups = new LinkedHashMap<>();
    for (Series one : all) {
      List<Object> key =
          List.of(Math.min(times.last(), one.state.horizon()), one.statistics(), one.rule());
      groups.computeIfAbsent(key, first -> new ArrayList<>()).add(one);
    }
    for (List<Series> group : groups.values()) {
      long horizon = group.get(0).state.horizon();
      TimeRange known = times.intersect(new TimeRange(Long.MIN_VALUE, horizon));
      if (!known.empty()) {
        summarize(group, known);
      }
      for (Series one : group) {
        one.addPoints(times.intersect(TimeRange.after(horizon)));
        one.source.finish();
      }
    }
  }

  private void summarize(List<Series> group, TimeRange range) throws StatusException {
    Panes panes = panesFor(range);
    List<Statistic> statistics = group.get(0).statistics();
    ScanPlan plan = scans.plan();
    var gaps = new GapPanes(scans, panes);
    for (Series one : group) {
      plan.place(one.input.series());
      gaps.add(one.input.gaps(), one.state);
    }
    StepRule rule = group.get(0).rule();
    try (RowBlocks rows =
        scans
            .profile()
            .measure("Scan statistics", plan.summarize(range, panes, statistics, rule))) {
      for (TimeRange left = range; !left.empty(); ) {
        TsBlock block = rows.next();
        long last =
            block == null ? left.last() : Math.min(left.last(), panes.lastMs(block.getEndTime()));
        var part = new TimeRange(left.first(), last);
        // Gaps are read after the values, so that they include the quality of a new value.
        gaps.read(part);
        for (Series one : group) {
          one.add(
              part,
              summariesOf(block, plan.place(one.input.series()), statistics),
              gaps.of(one.input.gaps(), one.state));
        }
        left = left.intersect(TimeRange.after(last));
      }
    }
  }

  /** Divides long panes, so that a gap does not cost all their points. */
  private Panes panesFor(TimeRange range) {
    TimePrecision precision = scans.timeBase().precision();
    boolean isShort =
        Order.difference(range.last(), range.first()) < (double) precision.ticks(HOURLY_RANGE_MAX);
    long step = precision.ticks(isShort ? Duration.ofHours(1) : Duration.ofDays(1));
    return windowPanes.stepMs() % step == 0 ? new Panes(windowPanes.originMs(), step) : windowPanes;
  }

  private static SummarizedIntervals.Summaries summariesOf(
      TsBlock block, int place, List<Statistic> statistics) {
    if (block == null) {
      return new SummarizedIntervals.Summaries(0, Map.of());
    }
    Map<Statistic, Column> columns = new EnumMap<>(Statistic.class);
    for (int i = 0; i < statistics.size(); i++) {
      columns.put(statistics.get(i), block.getColumn(place * statistics.size() + i));
    }
    return new SummarizedIntervals.Summaries(block.getPositionCount(), columns);
  }
}
