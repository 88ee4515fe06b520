package io.sluice.datanode.continuous.core;

import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.continuous.SkippedWindows.Cause;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRuns;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.LongStream;

/** Decides which computed results of one target replace the stored ones. */
public record ResultRules(Pass pass, SourceFacts facts, Target target, StaleWindows.Windows stale) {
  /** Sums depend on the order of their terms, which a merge of files can change. */
  private static final double RELATIVE_TOLERANCE = 1e-12;

  /**
   * What to do with a range of windows.
   *
   * @param removed ranges of results, which contain no other stored point
   * @param skipped those of the whole query
   */
  public record Changes(TimeSet written, List<TimeRange> removed, SkippedWindows skipped) {}

  /** Compares the results of a range of windows. Both maps are by start. */
  public Changes decide(
      TimeRange windows,
      NavigableMap<Long, Object> stored,
      Map<Long, Object> computed,
      SkippedWindows before)
      throws StatusException {
    long[] starts =
        LongStream.concat(
                pass.grid().starts(stale.always().intersect(windows)),
                stored.keySet().stream()
                    .mapToLong(time -> time)
                    .filter(time -> isStart(time) && stale.ifStored().contains(time)))
            .filter(start -> !isSame(stored.get(start), computed.get(start)))
            .toArray();
    if (starts.length == 0) {
      return new Changes(TimeSet.EMPTY, List.of(), before);
    }
    var lost =
        new IncompleteWindows(
            pass, facts, target.lineage(), windows, before.of(Cause.DELETED, target.path()));
    TimeSet inherited = inherited(before);
    List<TimeRange> written = new ArrayList<>();
    List<TimeRange> removed = new ArrayList<>();
    Map<Cause, List<TimeRange>> skipped = new EnumMap<>(Cause.class);
    for (long start : starts) {
      if (pass.purpose() != Pass.Purpose.FORCE && lost.wasSentBeforeRestore(start)) {
        continue;
      }
      var window = new TimeRange(start, pass.grid().next(start) - 1);
      boolean isStored = stored.containsKey(start);
      Optional<Cause> obstacle = lost.cause(start);
      if (obstacle.isEmpty() && (isStored || (target.freed().contains(start) && mayAdd(start)))) {
        obstacle = protection(start, lost, inherited);
      }
      if (pass.purpose() == Pass.Purpose.FORCE) {
        written.add(window);

      } else if (obstacle.isPresent()) {
        skipped.computeIfAbsent(obstacle.get(), absent -> new ArrayList<>()).add(window);
      } else if (!computed.containsKey(start)) {
        removed.add(window);
      } else if (isStored || mayAdd(start)) {
        written.add(window);
      }
    }
    SkippedWindows after =
        before.without(
            paths -> paths.toString().equals(target.path()),
            new TimeSet(written).union(new TimeSet(removed)));
    for (Map.Entry<Cause, List<TimeRange>> one : skipped.entrySet()) {
      after = after.with(one.getKey(), target.path(), new TimeSet(one.getValue()));
    }
    return new Changes(new TimeSet(written), storedRuns(stored, new TimeSet(removed)), after);
  }

  /** Returns why a stored result must stay although its window can be computed. */
  private Optional<Cause> protection(long start, IncompleteWindows lost, TimeSet inherited)
      throws StatusException {
    if (lost.hasDeletedSeries(start)) {
      return Optional.of(Cause.DELETED);
    } else if (inherited.contains(start)) {
      return Optional.of(Cause.INHERITED);
    }
    // Unless a correction explains it, a result before the first row is that of a replaced source.
    return stale.changed().contains(start) || hasRowBefore(pass.grid().end(start))
        ? Optional.empty()
        : Optional.of(Cause.DELETED);
  }

  /**
   * Returns the results of an earlier version that must stay. That version did not record deleted
   * databases, so a combined result that differs from its rows may be the only right one.
   */
  private TimeSet inherited(SkippedWindows skipped) {
    TimeSet old = TimeSet.of(TimeRange.before(pass.firstNew()));
    boolean grouped = !target.lineage().groups().isEmpty();
    return switch (pass.purpose()) {
      case AUDIT -> old;
      case TAKE_OVER -> grouped ? old.minus(stale.changed()) : TimeSet.EMPTY;
      case FOLLOW, BACKFILL ->
          skipped
              .of(Cause.INHERITED, target.path())
              .minus(grouped ? TimeSet.EMPTY : stale.changed());
      case CREATE, RECOMPUTE, FORCE -> TimeSet.EMPTY;
    };
  }

  private boolean mayAdd(long start) throws StatusException {
    boolean isNew = start >= pass.firstNew();
    if (target.cleanedUp().contains(start)
        && !(isNew || pass.purpose().isRequested() || stale.changed().contains(start))) {
      return false;
    }
    // Before the first row, another machine may have collected the series and sent its results.
    return stale.withRows().contains(start)
        || (isNew && pass.watched())
        || hasRowBefore(pass.grid().end(start));
  }

  private boolean hasRowBefore(long time) throws StatusException {
    for (SeriesKey series : target.lineage().series()) {
      if (facts.rows().first(series) < time) {
        return true;
      }
    }
    return false;
  }

  private List<TimeRange> storedRuns(NavigableMap<Long, Object> stored, TimeSet windows) {
    List<TimeRange> all = new ArrayList<>();
    for (TimeRange range : windows.ranges()) {
      var runs = new TimeRuns();
      stored
          .subMap(range.first(), true, range.last(), true)
          .keySet()
          .forEach(time -> runs.add(time, isStart(time)));
      all.addAll(runs.finish());
    }
    return all;
  }

  private boolean isStart(long time) {
    return pass.grid().startAtOrBefore(time) == time;
  }

  private static boolean isSame(Object stored, Object computed) {
    return (stored != null && stored.equals(computed))
        || (stored instanceof Double one
            && computed instanceof Double other
            && Math.abs(one - other) < RELATIVE_TOLERANCE * Math.abs(one));
  }
}
