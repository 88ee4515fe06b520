package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * One run of a query with windows. It computes the windows that have finished since the previous
 * run, and the earlier ones whose rows have changed (ADR 82).
 */
final class WindowRun {
  /** A clock that shows a time before 2020 has not been set. */
  private static final long CLOCK_SET_MS = 1_577_836_800_000L;

  /** Leaves room for arithmetic. In nanoseconds, these are the years 1933 to 2189. */
  private static final TimeRange TIMES = new TimeRange(Long.MIN_VALUE / 8, Long.MAX_VALUE / 4 * 3);

  private final ContinuousQueryStatement.Create definition;
  private final WindowGrid grid;
  private final RunContext context;
  private final TimePrecision precision;
  private final QueryProgress before;
  private final List<TimeRange> lost;
  private final Map<UUID, LogPosition> positions;
  private final SelectedSeries series;
  private final PartialQuery query;

  /** Windows that end at or before this time are finished. */
  private final long toMs;

  /** The starts of all finished windows. */
  private final TimeRange finished;

  /** The units of a batch agree in all of this. */
  private record Task(
      int group, Set<Long> ttlsMs, WindowRules rules, TimeRange starts, boolean onlyStored) {}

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
    this.precision = context.regions().precision();
    this.lost = before.lostAt(dueToMs);
    this.positions =
        SourceChanges.positions(context.regions(), Paths.of(definition.query().query()));
    this.series = context.user().queries().seriesOf(definition.query().query());
    this.query = new PartialQuery(definition.query(), series);
    this.toMs =
        dueToMs >= CLOCK_SET_MS
            ? dueToMs
            : Math.max(
                Math.max(dueToMs, before.finishedToMs()),
                precision.toMs(newestRow()) - definition.endOffsetMs());
    this.finished =
        new TimeRange(grid.firstEndingAfter(TIMES.first()), grid.lastEndingBy(timestamp(toMs)));
  }

  /** Converts a time of the schedule, which is in milliseconds at every precision. */
  private long timestamp(long ms) {
    return Math.max(TIMES.first(), Math.min(TIMES.last(), precision.fromMs(ms)));
  }

  private long newestRow() throws StatusException {
    long newest = TIMES.first();
    try (QueryMemory.Share share = context.memory().share();
        RowBlocks rows =
            context
                .user()
                .queries()
                .last(Paths.of(definition.query().query()), TIMES.first(), share)
                .blocks()) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          newest = Math.max(newest, block.getTimeByIndex(row));
        }
      }
    }
    return Math.min(newest, TIMES.last());
  }

  /** Writes the results, and returns the progress that the next run continues from. */
  QueryProgress execute() throws StatusException {
    var units = new RunnableUnits(query, context, new TimeRange(TIMES.first(), TIMES.first()));
    long firstNew = grid.firstEndingAfter(timestamp(before.finishedToMs()));
    var changes =
        new SourceChanges(
            series.regions(),
            units.all().stream().flatMap(unit -> unit.series().stream()).toList(),
            grid,
            // The changes of a series that was left out have not been read.
            units.leftOut() < before.leftOut() ? Map.of() : before.positions(),
            new TimeRange(TIMES.first(), grid.end(finished.last()) - 1),
            firstNew);
    for (boolean first = true; changes.hasNext(); first = false) {
      Map<SeriesKey, List<TimeRange>> written = changes.next();
      Map<Task, List<SelectedSeries.Found>> batches = new LinkedHashMap<>();
      for (RunnableUnits.Unit unit : units.all()) {
        for (Task task : tasks(unit, changes, written, first)) {
          batches.computeIfAbsent(task, absent -> new ArrayList<>()).addAll(unit.series());
        }
      }
      for (Map.Entry<Task, List<SelectedSeries.Found>> batch : batches.entrySet()) {
        perform(batch.getKey(), batch.getValue());
      }
    }
    return new QueryProgress(toMs, positions, lost, units.leftOut(), units.leftOutCause());
  }

  private List<Task> tasks(
      RunnableUnits.Unit unit,
      SourceChanges changes,
      Map<SeriesKey, List<TimeRange>> written,
      boolean firstRound) {
    List<TimeRange> changed = new ArrayList<>(firstRound ? List.of(newWindows()) : List.of());
    List<TimeRange> emptied = new ArrayList<>();
    for (SelectedSeries.Found one : unit.series()) {
      written
          .getOrDefault(one.series().key(), List.of())
          .forEach(times -> changed.add(grid.touching(times)));
      for (TimeRange deletion : firstRound ? changes.of(one).deleted() : List.<TimeRange>of()) {
        TimeRange times = deletion.intersect(TIMES);
        if (!times.empty()) {
          // Rows remain only in the windows at both ends, which may have had no result so far.
          changed.add(grid.touching(new TimeRange(times.first(), times.first())));
          changed.add(grid.touching(new TimeRange(times.last(), times.last())));
          emptied.add(grid.touching(times));
        }
      }
    }
    // The senders of other series deliver the lost rows again.
    boolean local = unit.series().stream().anyMatch(one -> changes.of(one).local());
    var rules =
        new WindowRules(
            grid,
            unit.series().stream().flatMap(changes::gone).collect(Collectors.toSet()),
            local ? lost.stream().map(TimeScale.fromMs(precision)::toFine).toList() : List.of());
    Set<Long> ttlsMs =
        unit.series().stream()
            .map(one -> one.region().ttlMs(one.series().device()))
            .collect(Collectors.toSet());
    return Stream.concat(
            joined(changed).stream()
                .map(starts -> new Task(unit.group(), ttlsMs, rules, starts, false)),
            joined(emptied).stream()
                .map(starts -> new Task(unit.group(), ttlsMs, rules, starts, true)))
        .toList();
  }

  /** Returns the windows that are computed even if they have no rows. */
  private TimeRange newWindows() {
    boolean catchesUp =
        !definition.discards()
            && (timestamp(toMs) - timestamp(before.finishedToMs())) / grid.stepTicks()
                <= TimedRun.MISSED_MAX;
    long rangeFromMs = toMs - (definition.startOffsetMs() - definition.endOffsetMs());
    long afterMs = catchesUp ? before.finishedToMs() : Math.max(before.finishedToMs(), rangeFromMs);
    return new TimeRange(grid.firstEndingAfter(timestamp(afterMs)), finished.last());
  }

  /** Returns the finished windows among some, as few ranges as possible. */
  private List<TimeRange> joined(List<TimeRange> starts) {
    List<TimeRange> joined = new ArrayList<>();
    for (TimeRange next :
        starts.stream()
            .map(finished::intersect)
            .filter(range -> !range.empty())
            .sorted(Comparator.comparingLong(TimeRange::first))
            .toList()) {
      int last = joined.size() - 1;
      if (last >= 0 && grid.startAtOrBefore(next.first() - 1) <= joined.get(last).last()) {
        joined.set(last, joined.get(last).span(next));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }

  private void perform(Task task, List<SelectedSeries.Found> of) throws StatusException {
    var batch = new WindowBatch(query, context, of, task.rules());
    if (task.onlyStored()) {
      batch.refreshStored(task.starts());
    } else {
      batch.refresh(task.starts());
    }
  }
}
