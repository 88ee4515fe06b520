package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.continuous.core.Loss;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.into.ContinuousCopies;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.Slice;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One run of a query whose results depend on the range that it reads. It follows the clock. */
final class TimedRun {
  /** More missed runs or empty windows than this are skipped, as after a jump of the clock. */
  static final int MISSED_MAX = 10_000;

  private final ContinuousQueryRun run;
  private final ContinuousQueryStatement.Create definition;
  private final RunContext context;
  private final QueryProgress before;
  private final Sources sources;
  private final KnownRegions known;
  private final SourceLosses losses;
  private SkippedWindows skipped;
  private List<String> unfit = List.of();

  TimedRun(
      ContinuousQueryRun run,
      ContinuousQueryStatement.Create definition,
      RunContext context,
      QueryProgress before)
      throws StatusException {
    this.run = run;
    this.definition = definition;
    this.context = context;
    this.before = before;
    this.sources =
        Sources.of(definition, context.user(), context.definitions(), before.results().excluded());
    this.known = new KnownRegions(context.regions(), before);
    this.losses =
        new SourceLosses(
            context, Paths.of(definition.query().query()), sources, known, before, run.getToMs());
    this.skipped = before.results().skipped();
  }

  /** Executes the missed runs and the present one, and returns the progress. */
  QueryProgress execute() throws StatusException {
    long everyMs = definition.everyMs();
    long missed = Math.max(0, (run.getToMs() - before.finishedToMs() - 1) / everyMs);
    List<TimeRange> lost = before.lostAt(run.getToMs());
    for (long earlier = definition.discards() || missed > MISSED_MAX ? 0 : missed;
        earlier >= 0;
        earlier--) {
      var times =
          new TimeRange(run.getFromMs() - earlier * everyMs, run.getToMs() - earlier * everyMs - 1);
      if (lost.stream().noneMatch(times::overlaps)) {
        copy(times);
      }
    }
    return new QueryProgress(
        run.getToMs(),
        Map.of(),
        lost,
        unfit.size(),
        unfit.isEmpty() ? "" : unfit.get(0),
        context.isUpgraded(before) ? known.state(skipped, sources.excluded()) : before.results());
  }

  /**
   * Executes the query for one range of milliseconds. In it, {@code now()} is the end of that
   * range.
   */
  private void copy(TimeRange timesMs) throws StatusException {
    TimePrecision precision = context.regions().precision();
    TimeRange times = TimeScale.fromMs(precision).toFine(timesMs);
    SelectInto statement =
        QueryDefinitions.parse(run.getStatement(), run.getZone(), precision, timesMs.last() + 1)
            .query();
    var query = new PartialQuery(statement, sources.series());
    List<SelectedSeries.Found> series = sources.series().all();
    ContinuousCopies.Plan plan = context.plan(query, series);
    unfit = plan.unfit();
    if (plan.targets().isEmpty() && !unfit.isEmpty()) {
      throw new StatusException(StatusCode.SEMANTIC_ERROR, unfit.get(0));
    }
    series.forEach(one -> known.read(one.region().id(), times));
    Map<String, Long> firstStored = new HashMap<>();
    if (statement.query().groupBy().rows() instanceof GroupBy.Windows) {
      plan.targets()
          .forEach((path, lineage) -> firstStored.put(path, firstComplete(path, lineage, times)));
    }
    context.compute(
        query,
        series,
        new TimeRange(times.first() - leadTicks(statement.query()), times.last()),
        rows -> {
          Optional<StatusException> rejection =
              context
                  .copies()
                  .write(
                      rows, (path, time) -> time >= firstStored.getOrDefault(path, Long.MIN_VALUE));
          if (rejection.isPresent()) {
            throw rejection.get();
          }
        });
  }

  /**
   * Returns the time from which a target's rows are complete, and lists the earlier windows as
   * skipped.
   */
  private long firstComplete(String path, Lineage lineage, TimeRange times) {
    Optional<Loss> latest =
        Stream.concat(
                lineage.series().stream().flatMap(key -> losses.losses(key).stream()),
                lineage.groups().stream().flatMap(group -> losses.departures(group).stream()))
            .filter(
                loss ->
                    loss.rows().overlaps(times)
                        && !(loss instanceof Loss.Reset reset
                            && (reset.beforeQuery() || reset.until() <= times.first())))
            .max(Comparator.comparingLong(loss -> loss.rows().last()));
    if (latest.isEmpty()) {
      return times.first();
    }
    var incomplete =
        new TimeRange(times.first(), Math.min(times.last(), latest.get().rows().last()));
    skipped = skipped.with(latest.get().cause(), path, TimeSet.of(incomplete));
    return incomplete.last() + 1;
  }

  /** A function of neighboring rows gets one more window before the range, which is not stored. */
  private static long leadTicks(Select query) {
    return query.groupBy().rows() instanceof GroupBy.Windows windows
            && windows.calendar() == null
            && windows.step().months() == 0
            && query.rows().equals(Slice.ALL)
            && RunBorders.rangeDependentFunction(query).filter(ScalarFunctions::ofRows).isPresent()
        ? windows.step().ticks()
        : 0;
  }
}
