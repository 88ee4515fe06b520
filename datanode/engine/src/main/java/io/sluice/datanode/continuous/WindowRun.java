package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.Finding;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.continuous.core.Pass;
import io.sluice.datanode.continuous.core.ResultRules;
import io.sluice.datanode.continuous.core.StaleWindows;
import io.sluice.datanode.continuous.core.Target;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.aggregate.Reach;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * One run of a query with windows. It computes the windows that have finished since the previous
 * run, and the earlier ones whose rows have changed (ADR 82).
 */
final class WindowRun {
  /** If a run is later than this, the node may have been switched off. */
  private static final long DELAY_MS_MAX = 10_000;

  private final ContinuousQueryStatement.Create definition;
  private final WindowGrid grid;
  private final RunContext context;
  private final TimePrecision precision;
  private final QueryProgress before;
  private final List<TimeRange> lost;
  private final boolean upgraded;
  private final Map<UUID, LogPosition> positions;
  private final Sources sources;
  private final RunnableUnits units;
  private final KnownRegions known;
  private final SourceLosses losses;
  private final TargetHistory targets;
  private final ResultWriter writer;

  /** Windows that end at or before this time are finished. */
  private final long toMs;

  /** Prepares a run whose range ends before {@code dueToMs}. */
  WindowRun(
      ContinuousQueryStatement.Create definition,
      WindowGrid grid,
      RunContext context,
      QueryProgress before,
      long dueToMs)
      throws StatusException {
    this.definition = definition;
    this.grid = grid;
    this.context = context;
    this.before = before;
    ClusterRegions regions = context.regions();
    this.precision = regions.precision();
    this.lost = before.lostAt(dueToMs);
    this.upgraded = context.isUpgraded(before);
    List<PathPattern> patterns = Paths.of(definition.query().query());
    regions.refreshForRead(patterns);
    // The positions come first, or the rows of a series that appears in between would be missed.
    this.positions = upgraded ? RegionHistories.positions(regions, patterns) : before.positions();
    this.sources =
        Sources.of(definition, context.user(), context.definitions(), before.results().excluded());
    var query = new PartialQuery(definition.query(), sources.series());
    this.units = new RunnableUnits(query, context);
    this.known = new KnownRegions(regions, before);
    this.losses = new SourceLosses(context, patterns, sources, known, before, dueToMs);
    this.targets =
        new TargetHistory(
            new RegionHistories(
                regions, IntoQueries.targets(definition.query()), before.positions()),
            known,
            upgraded ? units.targets() : Set.of());
    this.writer = new ResultWriter(query, context, grid, losses, before.results().skipped());
    this.toMs =
        dueToMs >= ImplausibleTimes.CLOCK_SET_MS
            ? dueToMs
            : Math.max(
                Math.max(dueToMs, before.finishedToMs()),
                precision.toMs(newestRow(patterns)) - definition.endOffsetMs());
  }

  private long newestRow(List<PathPattern> patterns) throws StatusException {
    long newest = WindowGrid.TIMES.first();
    try (RowBlocks rows = context.user().queries().last(patterns, newest).blocks()) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          newest = Math.max(newest, block.getTimeByIndex(row));
        }
      }
    }
    return Math.min(newest, WindowGrid.TIMES.last());
  }

  /** Writes the results, and returns the progress that the next run continues from. */
  QueryProgress execute() throws StatusException {
    Pass pass = firstPass();
    sweep(pass, path -> true);
    if (!upgraded) {
      // Late rows wait until every node is upgraded, because the positions do not advance.
      writer.finish();
      return new QueryProgress(
          toMs, positions, lost, units.leftOut(), units.leftOutCause(), before.results());
    }
    if (pass.purpose() == Pass.Purpose.TAKE_OVER) {
      sweep(pass.then(Pass.Purpose.AUDIT, TimeRange.ALL), path -> true);
    } else if (pass.purpose() == Pass.Purpose.FOLLOW) {
      // The changes of a series that was left out have not been read.
      boolean readmitted =
          before.leftOut() > 0
              && (units.leftOut() != before.leftOut()
                  || !units.leftOutCause().startsWith(before.leftOutCause()));
      sweep(
          pass.then(Pass.Purpose.BACKFILL, TimeRange.ALL),
          path -> readmitted || targets.wasDeleted(path));
    }
    Optional<ResultState.Recomputation> request = before.results().request();
    TimeSet accepted = request.isPresent() ? recompute(pass, request.get()) : TimeSet.EMPTY;
    Map<UUID, LogPosition> reached = new HashMap<>(targets.finish());
    reached.keySet().removeAll(losses.regions());
    reached.putAll(positions);
    return new QueryProgress(
        toMs,
        reached,
        new TimeSet(lost).minus(accepted).ranges(),
        units.leftOut(),
        units.leftOutCause(),
        known.state(writer.finish(), sources.excluded()));
  }

  /** Returns why the query stores no results, given the progress after this run. */
  Optional<Finding> finding(QueryProgress after) {
    // The series of a new query may have yet to be written.
    return before.results().stage() == ResultState.Stage.CREATED && units.targets().isEmpty()
        ? Optional.empty()
        : new EmptyResults(definition.name(), grid, definition.endOffsetMs(), context.regions())
            .find(units, after.results().skipped(), timestamp(toMs));
  }

  private Pass firstPass() {
    Pass.Purpose purpose =
        switch (before.results().stage()) {
          case CREATED -> Pass.Purpose.CREATE;
          case INHERITED ->
              before.positions().isEmpty() ? Pass.Purpose.AUDIT : Pass.Purpose.TAKE_OVER;
          case RUNNING -> Pass.Purpose.FOLLOW;
        };
    TimeRange finished = endingBetween(before.finishedToMs(), toMs);
    boolean catchesUp = !definition.discards() && grid.count(finished) <= TimedRun.MISSED_MAX;
    TimeRange inRange =
        endingBetween(toMs - (definition.startOffsetMs() - definition.endOffsetMs()), toMs);
    return new Pass(
        purpose,
        grid,
        grid.endingIn(TimeRange.before(timestamp(toMs))),
        catchesUp ? finished : finished.intersect(inRange),
        grid.firstEndingAfter(timestamp(before.finishedToMs())),
        toMs - before.finishedToMs() <= definition.everyMs() + DELAY_MS_MAX);
  }

  private TimeRange endingBetween(long afterMs, long lastMs) {
    return grid.endingIn(new TimeRange(timestamp(afterMs), timestamp(lastMs) - 1));
  }

  /** Converts a time of the schedule, which is in milliseconds at every precision. */
  private long timestamp(long ms) {
    return Math.max(
        WindowGrid.TIMES.first(), Math.min(WindowGrid.TIMES.last(), precision.fromMs(ms)));
  }

  /** Returns the milliseconds whose rows the user has declared complete. */
  private TimeSet recompute(Pass first, ResultState.Recomputation request) throws StatusException {
    Pass pass = first.then(Pass.Purpose.RECOMPUTE, request.times());
    writer.forgetSkipped(pass.windows());
    sweep(pass, path -> true);
    if (!request.force()) {
      return TimeSet.EMPTY;
    }
    sweep(first.then(Pass.Purpose.FORCE, request.times()), path -> true);
    writer.forgetSkipped(pass.windows());
    return TimeSet.of(TimeScale.fromMs(precision).toCoarse(request.times()));
  }

  private void sweep(Pass pass, Predicate<String> wanted) throws StatusException {
    List<RunnableUnits.Unit> concerned =
        units.all().stream()
            .filter(unit -> unit.targets().keySet().stream().anyMatch(wanted))
            .toList();
    TimeRange times = grid.rowsOf(pass.windows());
    // A row in an unfinished window ends a line that has begun in a finished one.
    boolean hasLines =
        concerned.stream()
            .flatMap(unit -> unit.targets().values().stream())
            .flatMap(Lineage::reaches)
            .anyMatch(reach -> reach.shape() == Reach.Shape.LINE);
    boolean history = pass.purpose().readsHistory();
    var changes =
        new SourceChanges(
            sources.series().regions(),
            upgraded
                ? sources
                    .series()
                    .withGaps(concerned.stream().flatMap(unit -> unit.series().stream()).toList())
                : List.of(),
            grid.shortestTicks(),
            history ? Map.of() : before.positions(),
            hasLines && !history ? WindowGrid.TIMES : times,
            pass.firstNew() > pass.windows().last() ? Long.MAX_VALUE : pass.firstNew());
    for (boolean first = true; first || changes.hasNext(); first = false) {
      Map<SeriesKey, StaleWindows.Written> written = changes.next();
      written.forEach(
          (series, rows) ->
              known.read(sources.series().source(series).region().id(), rows.times().span()));
      List<ResultWriter.Job> jobs = new ArrayList<>();
      for (RunnableUnits.Unit unit : concerned) {
        List<ResultRules> rules = new ArrayList<>();
        for (String path : unit.targets().keySet().stream().filter(wanted).toList()) {
          rules.add(
              rulesOf(
                  pass,
                  new Target(
                      path, unit.targets().get(path), targets.cleanedUp(path), targets.freed(path)),
                  written,
                  first));
        }
        jobs.add(new ResultWriter.Job(unit, rules));
      }
      writer.perform(jobs);
    }
  }

  private ResultRules rulesOf(
      Pass pass, Target target, Map<SeriesKey, StaleWindows.Written> written, boolean firstRound)
      throws StatusException {
    var stale = new StaleWindows(pass, target.lineage());
    if (firstRound) {
      stale.addDue(losses);
    }
    stale.addWritten(written);
    return new ResultRules(pass, losses, target, stale.finish());
  }
}
