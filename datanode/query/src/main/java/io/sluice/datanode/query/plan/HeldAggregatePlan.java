package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.aggregate.HeldAggregate;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.held.HeldCounter;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.datanode.query.held.IntervalColumns;
import io.sluice.datanode.query.held.PeriodGrouping;
import io.sluice.datanode.query.operator.AggregatedColumn;
import io.sluice.datanode.query.operator.Grouping;
import io.sluice.datanode.query.operator.Groups;
import io.sluice.datanode.query.operator.RowsByNeighbours;
import io.sluice.datanode.query.operator.RowsByTime;
import io.sluice.datanode.query.operator.WindowBatch;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The aggregates of a query with HOLD. Each argument is read separately together with its
 * condition, so that neither its result nor its cost depends on the others.
 */
final class HeldAggregatePlan implements RowSource {
  /** The terms whose states are read together. */
  private static final int TOGETHER = 1_000;

  private final RowsWanted wanted;
  private final Scans scans;
  private final Lineages lineages;
  private final Map<HeldTerm.Key, HeldTerm> terms = new LinkedHashMap<>();
  private final AggregateResults results;

  /** The scan of all terms if the query lists periods, and otherwise null. */
  private final HeldScan periods;

  private final Grouping grouping;

  HeldAggregatePlan(RowsWanted wanted, Scans scans, Lineages lineages) throws StatusException {
    this.wanted = wanted;
    this.scans = scans;
    this.lineages = lineages;
    this.periods = wanted.groupedBy() == null ? null : new HeldScan(scans);
    this.results = new AggregateResults(wanted, scans.userCalls(), this::bind);
    this.grouping = periods == null ? null : grouping();
  }

  private Aggregation bind(Expression.Call call, int target) throws StatusException {
    AggregateResults.requireNotNested(call);
    if (Lineages.series(call).allMatch(series -> scans.found(series) == null)) {
      return null;
    }
    List<TSDataType> types = new ArrayList<>();
    for (Expression argument : call.arguments()) {
      types.add(scans.scan().compiler().compile(argument).type());
    }
    if (types.contains(TSDataType.UNKNOWN)) {
      return null;
    }
    HeldAggregate aggregate =
        HeldAggregate.of(types, Constants.attributes(call, wanted.timeBase()));
    var key =
        new HeldTerm.Key(
            call.arguments(), wanted.holding().conditions().of(call), aggregate.counter());
    if (!terms.containsKey(key)) {
      terms.put(key, new HeldTerm(key, scans, periods == null ? new HeldScan(scans) : periods));
    }
    HeldTerm term = terms.get(key);
    term.add(target, aggregate);
    lineages.addHeld(call, new HeldLineage(scans.heldStates(), term, aggregate));
    return aggregate.aggregation();
  }

  /** A period also ends where the WHERE clause is not true. */
  private Grouping grouping() throws StatusException {
    ColumnExpression value = periods.compile(wanted.groupedBy());
    ColumnExpression condition =
        periods.condition(wanted.holding().conditions().of(wanted.groupedBy()));
    ColumnExpression counted =
        new IntervalColumns(new IntervalColumns.Argument(value, value, condition, null), null)
            .column(IntervalColumn.VALUE);
    GroupBy.Rows rows =
        wanted.groups() instanceof GroupBy.Variation given
            ? new GroupBy.Variation(given.value(), given.delta(), /* ignoreNull= */ false)
            : wanted.groups();
    return new PeriodGrouping(
        Groupings.of(
            rows, wanted.groupedBy(), new ExpressionCompiler(whole -> counted, scans.userCalls())));
  }

  @Override
  public ExpressionCompiler compiler() {
    return results.compiler();
  }

  @Override
  public RowBlocks open(boolean descending, long limitRows) throws StatusException {
    if (periods != null) {
      return wanted.profile().measure("Aggregate (periods)", ofPeriods());
    }
    List<Integer> sources = new ArrayList<>(Collections.nCopies(results.types().size(), 0));
    terms
        .values()
        .forEach(
            term -> term.targets().forEach(target -> sources.set(target, sources.get(target) + 1)));
    var columns = new WindowBatch.Columns(results.types(), sources);
    return wanted.groups() instanceof GroupBy.Windows windows
        ? wanted
            .profile()
            .measure(
                "Aggregate (time windows)",
                new Batches(
                    WindowBatch.of(windows, wanted.timeBase(), columns),
                    RowsByTime.panes(windows, wanted.timeBase())))
        : wanted.profile().measure("Aggregate", new Batches(WindowBatch.whole(columns), Panes.ONE));
  }

  private RowBlocks ofPeriods() throws StatusException {
    TimeRange times = wanted.times();
    List<HeldValue> states = scans.heldStates().before(times.first(), periods.inputs());
    Map<Integer, List<AggregatedColumn>> byTarget = new TreeMap<>();
    for (HeldTerm term : terms.values()) {
      List<AggregatedColumn> own =
          term.aggregated(term.expressions(term.counterBefore(times.first(), states)));
      for (int i = 0; i < own.size(); i++) {
        byTarget.computeIfAbsent(term.targets().get(i), first -> new ArrayList<>()).add(own.get(i));
      }
    }
    var columns = new AnswerColumns();
    byTarget.forEach(
        (target, all) ->
            all.forEach(one -> columns.add(target, one.aggregations().get(0), one.inputs())));
    return new RowsByNeighbours(
        periods.open(times, states, time -> Long.MAX_VALUE), columns.groups(), grouping);
  }

  /** Computes one batch of windows for each block. Nothing is open between two blocks. */
  private final class Batches implements RowBlocks {
    private final Reservation memory = Reservation.open();
    private final Iterator<WindowBatch> batches;

    /** Null if the windows are too irregular for statistics. */
    private final Panes panes;

    Batches(Iterator<WindowBatch> batches, Panes panes) {
      this.batches = batches;
      this.panes = panes;
    }

    @Override
    public TsBlock next() throws StatusException {
      return batches.hasNext() ? memory.replace(() -> rowsOf(batches.next())) : null;
    }

    private TsBlock rowsOf(WindowBatch batch) throws StatusException {
      TimeRange times = batch.times().intersect(wanted.times());
      List<HeldTerm> all = List.copyOf(terms.values());
      for (int from = 0; from < all.size(); from += TOGETHER) {
        compute(all.subList(from, Math.min(all.size(), from + TOGETHER)), batch, times);
      }
      return batch.rows();
    }

    private void compute(List<HeldTerm> some, WindowBatch batch, TimeRange times)
        throws StatusException {
      Iterator<HeldValue> states =
          scans
              .heldStates()
              .before(
                  times.first(),
                  some.stream().flatMap(term -> term.scan().inputs().stream()).toList())
              .iterator();
      var summaries = new HeldSummaries(scans, batch, times, panes);
      for (HeldTerm term : some) {
        List<HeldValue> own =
            Stream.generate(states::next).limit(term.scan().inputs().size()).toList();
        HeldCounter counter = term.counterBefore(times.first(), own);
        if (panes != null && term.isSummarized()) {
          summaries.add(term, own.get(0), counter);
        } else {
          WindowBatch.Source source =
              batch.source(new Groups(term.aggregated(term.expressions(counter))), term.targets());
          source.addAll(term.scan().open(times, own, batch::lastBeforeBorder));
          source.finish();
        }
      }
      summaries.compute();
    }

    @Override
    public void close() {
      memory.close();
    }
  }
}
