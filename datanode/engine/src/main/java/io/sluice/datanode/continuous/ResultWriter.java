package io.sluice.datanode.continuous;

import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.continuous.SkippedWindows.Cause;
import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.continuous.core.ResultRules;
import io.sluice.datanode.continuous.core.StaleWindows;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.utils.Binary;

/**
 * Computes stale windows in batches, and stores what {@link ResultRules} allows. It writes only
 * differences, so a pipe sends nothing for a window that has not changed. Not thread-safe.
 */
final class ResultWriter {
  /** Limits the results that are in memory at one time. */
  private static final int RESULTS_MAX = 20_000;

  private final PartialQuery query;
  private final RunContext context;
  private final WindowGrid grid;
  private final SourceLosses losses;
  private SkippedWindows skipped;
  private Optional<StatusException> failure = Optional.empty();

  /** A unit, and the rules of those of its targets that the pass concerns. */
  record Job(RunnableUnits.Unit unit, List<ResultRules> targets) {}

  /** The jobs of a batch agree in all of this. */
  private record Batch(int group, Set<Long> ttlsMs, TimeRange windows, boolean onlyStored) {}

  ResultWriter(
      PartialQuery query,
      RunContext context,
      WindowGrid grid,
      SourceLosses losses,
      SkippedWindows skipped) {
    this.query = query;
    this.context = context;
    this.grid = grid;
    this.losses = losses;
    this.skipped = skipped;
  }

  /** Brings the stale windows of some units up to date. */
  void perform(List<Job> jobs) throws StatusException {
    Map<Batch, List<Job>> batches = new LinkedHashMap<>();
    for (Job job : jobs) {
      job.targets()
          .forEach(
              rules ->
                  skipped =
                      skipped.with(
                          Cause.LONG_GAP, rules.target().path(), rules.stale().longGaps()));
      batchesOf(job)
          .forEach(batch -> batches.computeIfAbsent(batch, absent -> new ArrayList<>()).add(job));
    }
    for (Map.Entry<Batch, List<Job>> batch : batches.entrySet()) {
      perform(batch.getKey(), batch.getValue());
    }
  }

  private void perform(Batch batch, List<Job> jobs) throws StatusException {
    long windowsMax = RESULTS_MAX / seriesOf(jobs).size();
    for (TimeRange rest = batch.windows(); !rest.empty(); ) {
      OptionalLong first =
          batch.onlyStored()
              ? StoredResults.first(context, pathsOf(jobs), rest)
              : OptionalLong.of(rest.first());
      if (first.isEmpty()) {
        return;
      }
      rest = new TimeRange(grid.startAtOrBefore(first.getAsLong()), rest.last());
      long lastStart =
          grid.startAtOrBefore(
              rest.first() + Math.min(windowsMax, grid.count(rest)) * grid.stepTicks());
      refresh(jobs, rest.intersect(TimeRange.before(grid.next(lastStart))));
      rest = new TimeRange(grid.next(lastStart), rest.last());
    }
  }

  private Stream<Batch> batchesOf(Job job) {
    Set<Long> ttlsMs =
        job.unit().series().stream()
            .map(one -> one.region().ttlMs(one.series().device()))
            .collect(Collectors.toSet());
    TimeSet always = grid.bridged(union(job, StaleWindows.Windows::always));
    TimeSet ifStored = union(job, StaleWindows.Windows::ifStored).minus(always);
    return Stream.concat(
        always.ranges().stream()
            .map(
                windows -> new Batch(job.unit().group(), ttlsMs, windows, /* onlyStored= */ false)),
        ifStored.ranges().stream()
            .map(
                windows -> new Batch(job.unit().group(), ttlsMs, windows, /* onlyStored= */ true)));
  }

  private static TimeSet union(Job job, Function<StaleWindows.Windows, TimeSet> part) {
    return new TimeSet(
        job.targets().stream()
            .flatMap(rules -> part.apply(rules.stale()).ranges().stream())
            .toList());
  }

  /** An error in the values of one unit, such as an overflow, does not stop the others. */
  private void refresh(List<Job> jobs, TimeRange windows) throws StatusException {
    try (Reservation memory = Reservation.open()) {
      refresh(jobs, windows, memory);
    }
  }

  private void refresh(List<Job> jobs, TimeRange windows, Reservation memory)
      throws StatusException {
    List<LogEntry.Row> rows = new ArrayList<>();
    try {
      context.compute(
          query,
          seriesOf(jobs),
          grid.rowsOf(windows),
          batch -> {
            memory.add(heapBytes(batch));
            rows.addAll(batch);
          });
    } catch (StatusException e) {
      rows.clear();
      memory.close();
      if (e.code() != StatusCode.EXECUTE_ERROR && e.code() != StatusCode.SEMANTIC_ERROR) {
        throw e;
      } else if (jobs.size() == 1) {
        fail(
            new StatusException(
                e.code(), seriesOf(jobs).get(0).series().key().path() + ": " + e.getMessage(), e));
      } else {
        refresh(jobs.subList(0, jobs.size() / 2), windows);
        refresh(jobs.subList(jobs.size() / 2, jobs.size()), windows);
      }
      return;
    }
    losses.refresh(seriesOf(jobs));
    memory.run(
        () -> {
          store(jobs, windows, rows);
          return null;
        });
  }

  private static long heapBytes(List<LogEntry.Row> rows) {
    return rows.stream()
        .flatMap(row -> row.values().stream())
        .mapToLong(
            value ->
                StoredResults.POINT_BYTES + (value instanceof Binary text ? text.getLength() : 0L))
        .sum();
  }

  private void store(List<Job> jobs, TimeRange windows, List<LogEntry.Row> rows)
      throws StatusException {
    var stored = new StoredResults(context, pathsOf(jobs), windows);
    Map<String, Map<Long, Object>> computed = byPath(rows);
    Map<String, TimeSet> written = new HashMap<>();
    Map<TimeRange, List<PathPattern>> removed = new HashMap<>();
    for (ResultRules rules : jobs.stream().flatMap(job -> job.targets().stream()).toList()) {
      String path = rules.target().path();
      ResultRules.Changes changes =
          rules.decide(
              unexpired(path, windows),
              stored.of(path),
              computed.getOrDefault(path, Map.of()),
              skipped);
      skipped = changes.skipped();
      written.put(path, changes.written());
      changes
          .removed()
          .forEach(
              times ->
                  removed
                      .computeIfAbsent(times, absent -> new ArrayList<>())
                      .add(PathPattern.parse(path)));
    }
    context
        .copies()
        .write(rows, (path, time) -> written.getOrDefault(path, TimeSet.EMPTY).contains(time))
        .ifPresent(this::fail);
    for (Map.Entry<TimeRange, List<PathPattern>> obsolete : removed.entrySet()) {
      context.everything().schema().deletePlainly(obsolete.getValue(), obsolete.getKey());
    }
  }

  /** Returns the windows whose results the TTL of a target would not hide. */
  private TimeRange unexpired(String path, TimeRange windows) {
    long firstShown =
        context.regions().firstShownTime(PartialQuery.deviceOf(PathPattern.parse(path)));
    return firstShown <= windows.first()
        ? windows
        : new TimeRange(grid.next(grid.startAtOrBefore(firstShown - 1)), windows.last());
  }

  private static Map<String, Map<Long, Object>> byPath(List<LogEntry.Row> rows) {
    Map<String, Map<Long, Object>> values = new HashMap<>();
    for (LogEntry.Row row : rows) {
      for (int i = 0; i < row.values().size(); i++) {
        values
            .computeIfAbsent(
                row.device() + "." + row.columns().get(i).measurement(), absent -> new HashMap<>())
            .put(row.time(), row.values().get(i));
      }
    }
    return values;
  }

  private static List<SelectedSeries.Found> seriesOf(List<Job> jobs) {
    return jobs.stream().flatMap(job -> job.unit().series().stream()).toList();
  }

  private static Set<String> pathsOf(List<Job> jobs) {
    return jobs.stream()
        .flatMap(job -> job.targets().stream())
        .map(rules -> rules.target().path())
        .collect(Collectors.toSet());
  }

  private void fail(StatusException cause) {
    failure = failure.or(() -> Optional.of(cause));
  }

  /** Removes windows from the list of skipped ones. */
  void forgetSkipped(TimeRange windows) {
    skipped = skipped.without(targets -> true, TimeSet.of(windows));
  }

  /**
   * Returns all skipped windows.
   *
   * @throws StatusException the first failure of any unit
   */
  SkippedWindows finish() throws StatusException {
    if (failure.isPresent()) {
      throw failure.get();
    }
    return skipped;
  }
}
