package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.AggregateFunction;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.aggregate.Aggregation;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.aggregate.Percentile;
import io.sluice.datanode.query.aggregate.SeparatePeriods;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.operator.Grouping;
import io.sluice.datanode.query.operator.Groups;
import io.sluice.datanode.query.operator.RowsByNeighbours;
import io.sluice.datanode.query.operator.RowsByTime;
import io.sluice.datanode.query.operator.WholeGroup;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** Groups of rows and the aggregates over them. */
final class AggregatePlan implements RowSource {
  /** Aggregates that are computed in one scan, few enough to keep a reader for each series. */
  private static final int TOGETHER = 64;

  /** Aggregates without GROUP BY whose summaries are in memory together. */
  private static final int SUMMARIZED_TOGETHER = 25_000;

  private final RowsWanted wanted;
  private final Scans scans;

  /** The inputs of the answer's aggregates, one for each series. */
  private final List<Input> inputs = new ArrayList<>();

  private final AggregateResults results;

  /**
   * @param target index of the answer's aggregate
   */
  private record Input(int target, Aggregation aggregation, Expression.Call call) {}

  AggregatePlan(RowsWanted wanted, Scans scans, Lineages lineages) throws StatusException {
    this.wanted = wanted;
    this.scans = scans;
    ExpressionCompiler arguments =
        source(wanted.calls().inputs().values().stream().flatMap(Set::stream)).compiler();
    this.results =
        new AggregateResults(
            wanted,
            scans.userCalls(),
            (given, target) -> {
              Expression.Call call = CountTime.is(given) ? ofExistingSeries(given) : given;
              Aggregation bound = scans.has(call) ? aggregation(call, arguments) : null;
              if (bound != null) {
                inputs.add(new Input(target, bound, call));
                lineages.add(given, bound);
              }
              return bound;
            });
  }

  /** With ALIGN BY DEVICE, a device may have only some of the measurements that are counted. */
  private Expression.Call ofExistingSeries(Expression.Call call) {
    List<Expression> existing = call.arguments().stream().filter(scans::has).toList();
    return existing.isEmpty()
        ? call
        : new Expression.Call(call.name(), existing, call.attributes());
  }

  /** Binds a call to its types; null when an argument never has a value. */
  private Aggregation aggregation(Expression.Call call, ExpressionCompiler compiler)
      throws StatusException {
    AggregateResults.requireNotNested(call);
    List<TSDataType> types = new ArrayList<>();
    for (ColumnExpression argument : arguments(call, compiler)) {
      types.add(argument.type());
    }
    if (types.contains(TSDataType.UNKNOWN)) {
      return null;
    }
    AggregateFunction builtIn = AggregateFunctions.named(call.name());
    Attributes attributes = Constants.attributes(call, wanted.timeBase());
    if (builtIn == null) {
      return wanted.context().functions().exists(call.name())
          ? scans.userCalls().aggregation(call, types)
          : Percentile.of(types, attributes, /* held= */ false);
    }
    if (!builtIn.coversTime()) {
      return builtIn.of(types, attributes);
    }
    CoveredTimes covered = CoveredTimes.of(wanted.where(), call);
    ArgumentLookup lookup = ArgumentLookup.of(scans, call.arguments().get(0), covered.rows());
    AggregateFunction limited = builtIn.knownBefore(knownBefore(call));
    return SeparatePeriods.of(covered.periods(), () -> limited.of(types, attributes, lookup));
  }

  /** A continuous query stores the windows that have ended, and corrects them when rows arrive. */
  private long knownBefore(Expression.Call call) throws StatusException {
    if (wanted.holding() == null || wanted.context().continuous()) {
      return Long.MAX_VALUE;
    }
    GapSeries gaps = wanted.holding().gaps();
    List<GapSeries.Of> series = Lineages.series(call).map(scans::found).map(gaps::of).toList();
    gaps.readHorizons(series);
    long now = wanted.context().hold().now();
    return series.stream()
            .mapToLong(gaps::horizonOf)
            .filter(last -> last < now)
            .min()
            .orElse(now - 1)
        + 1;
  }

  /** The rows from which the arguments of these aggregates are computed. */
  private RowSource source(Stream<Expression.Call> calls) {
    return RowSource.of(calls.flatMap(call -> call.arguments().stream()).toList(), scans);
  }

  private List<ColumnExpression> arguments(Expression.Call call, ExpressionCompiler compiler)
      throws StatusException {
    AggregateFunction builtIn = AggregateFunctions.named(call.name());
    boolean coversTime = builtIn != null && builtIn.coversTime();
    List<ColumnExpression> arguments = new ArrayList<>();
    for (Expression argument : Constants.columns(call)) {
      arguments.add(
          coversTime
              ? OwnRows.compile(argument, wanted.where(), compiler)
              : compiler.compile(argument));
    }
    return arguments;
  }

  /** Compiles expressions over the aggregates. */
  @Override
  public ExpressionCompiler compiler() {
    return results.compiler();
  }

  @Override
  public RowBlocks open(boolean descending, long limitRows) throws StatusException {
    if (wanted.groups() == null) {
      return wanted.profile().measure("Aggregate", whole());
    }
    RowBlocks summarized =
        wanted.groups() instanceof GroupBy.Windows windows ? summarized(windows) : null;
    String by = wanted.groups() instanceof GroupBy.Windows ? "time windows" : "consecutive rows";
    return wanted
        .profile()
        .measure(
            "Aggregate (" + by + ")",
            summarized == null ? grouped() : new SupportedRows(summarized, this::grouped));
  }

  /** The answer from regions' summaries; null when some aggregate needs points. */
  private RowBlocks summarized(GroupBy.Windows windows) throws StatusException {
    Panes panes = RowsByTime.panes(windows, wanted.timeBase());
    if (wanted.where() != null || panes == null) {
      return null;
    }
    SummaryPlan plan = new SummaryPlan(scans);
    for (Input input : inputs) {
      if (!plan.add(input.target(), input.call(), input.aggregation())) {
        return null;
      }
    }
    RowBlocks rows = plan.open(wanted.times(), panes);
    return new RowsByTime(rows, plan.groups(), windows, wanted.times(), wanted.timeBase());
  }

  private RowBlocks grouped() throws StatusException {
    RowSource scan = source(inputs.stream().map(Input::call));
    Groups groups = groups(inputs, scan.compiler());
    if (wanted.groups() instanceof GroupBy.Windows windows) {
      return new RowsByTime(
          scan.open(false, 0), groups, windows, wanted.times(), wanted.timeBase());
    }
    Grouping grouping = Groupings.of(wanted.groups(), wanted.groupedBy(), scan.compiler());
    return new RowsByNeighbours(scan.open(false, 0), groups, grouping);
  }

  private Groups groups(List<Input> inputs, ExpressionCompiler compiler) throws StatusException {
    AnswerColumns columns = new AnswerColumns();
    for (Input input : inputs) {
      columns.add(input.target(), input.aggregation(), List.of(arguments(input.call(), compiler)));
    }
    return columns.groups();
  }

  private RowBlocks whole() throws StatusException {
    return wanted.where() == null
        ? new SupportedRows(whole(true), () -> whole(false))
        : whole(false);
  }

  /**
   * @param summarized whether to use regions' summaries where possible
   */
  private RowBlocks whole(boolean summarized) throws StatusException {
    if (inputs.stream().anyMatch(input -> !Scans.reads(input.call()))) {
      return new WholeGroup(results.types(), wanted.times(), List.of(() -> part(inputs, false, 0)));
    }
    List<WholeGroup.Part> parts = new ArrayList<>();
    List<Input> others = new ArrayList<>();
    SummaryPlan firsts = new SummaryPlan(scans);
    SummaryPlan lasts = new SummaryPlan(scans);
    SummaryPlan summaries = new SummaryPlan(scans);

    List<SummaryPlan> plans = new ArrayList<>(List.of(firsts, lasts, summaries));
    for (Input input : inputs) {
      if (summaries.size() == SUMMARIZED_TOGETHER) {
        summaries = new SummaryPlan(scans);
        plans.add(summaries);
      }
      Boolean last = decidedByLast(input);
      // In scans of their own, since regions find the first or last point without reading the
      // others.
      SummaryPlan plan = last == null ? summaries : last ? lasts : firsts;
      if (summarized && plan.add(input.target(), input.call(), input.aggregation())) {
        continue;
      }
      if (last != null) {
        parts.add(() -> part(List.of(input), last, 1));
      } else {
        others.add(input);
      }
    }
    for (SummaryPlan plan : plans) {
      if (plan.size() > 0) {
        parts.add(
            () ->
                new WholeGroup.Input(
                    plan.open(wanted.times(), Panes.ONE), plan.groups(), plan.targets()));
      }
    }
    for (int from = 0; from < others.size(); from += TOGETHER) {
      List<Input> some = others.subList(from, Math.min(others.size(), from + TOGETHER));
      parts.add(() -> part(some, false, 0));
    }
    return new WholeGroup(results.types(), wanted.times(), parts);
  }

  private WholeGroup.Input part(List<Input> some, boolean descending, long limitRows)
      throws StatusException {
    RowSource scan = source(some.stream().map(Input::call));
    Groups groups = groups(some, scan.compiler());
    List<Integer> targets = some.stream().map(Input::target).distinct().toList();
    return new WholeGroup.Input(scan.open(descending, limitRows), groups, targets);
  }

  /**
   * Whether an aggregate needs only the last point of a series (true) or only the first (false);
   * null when it needs all.
   */
  private Boolean decidedByLast(Input input) {
    boolean plain = input.call().arguments().get(0) instanceof Expression.Series;
    if (wanted.where() != null || !plain) {
      return null;
    }
    return switch (input.call().name().toLowerCase(Locale.ROOT)) {
      case "last_value", "max_time" -> true;
      case "first_value", "min_time" -> false;
      default -> null;
    };
  }
}
