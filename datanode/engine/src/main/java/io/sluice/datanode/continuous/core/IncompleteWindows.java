package io.sluice.datanode.continuous.core;

import io.sluice.common.continuous.SkippedWindows.Cause;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.aggregate.Reach;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.storage.point.SeriesKey;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the windows of one target that depend on lost rows. */
final class IncompleteWindows {
  private final Pass pass;
  private final WindowGrid grid;
  private final SourceFacts facts;
  private final TimeRange windows;
  private final TimeSet listedAsDeleted;
  private final Map<Cause, TimeSet> incomplete = new EnumMap<>(Cause.class);
  private TimeSet sentBeforeRestore = TimeSet.EMPTY;
  private TimeSet withDeletedSeries = TimeSet.EMPTY;

  /**
   * Examines a range of windows.
   *
   * @param listedAsDeleted the results that earlier passes have found to contain a deleted series
   */
  IncompleteWindows(
      Pass pass, SourceFacts facts, Lineage lineage, TimeRange windows, TimeSet listedAsDeleted)
      throws StatusException {
    this.pass = pass;
    this.grid = pass.grid();
    this.facts = facts;
    this.windows = windows;
    this.listedAsDeleted = listedAsDeleted;
    boolean combined = lineage.combinesSeries();
    for (Lineage.Term term : lineage.terms()) {
      // The last point of @online expires long before the values that follow it.
      List<Reach> reaches =
          term.recordsGaps() ? List.of() : term.reaches().stream().map(Reach::required).toList();
      for (SeriesKey series : term.series()) {
        for (Loss loss : facts.losses(series)) {
          if (loss instanceof Loss.Reset reset) {
            addReset(series, reset, reaches.stream().anyMatch(Reach::spansWindows), combined);
          } else {
            addLoss(series, loss, reaches);
          }
        }
      }
    }
    boolean spans = lineage.reaches().anyMatch(Reach::spansWindows);
    for (PathPattern group : lineage.groups()) {
      for (Loss.Reset reset : facts.departures(group)) {
        withDeletedSeries = withDeletedSeries.union(computedWith(reset, spans));
      }
    }
  }

  private void addLoss(SeriesKey series, Loss loss, List<Reach> reaches) throws StatusException {
    TimeSet affected = pass.affectedBy(loss.rows(), reaches).intersect(windows);
    if (affected.isEmpty()) {
      return;
    }
    if (loss instanceof Loss.Restored) {
      if (!facts.rows().areLocal(series)) {
        return;
      }
      sentBeforeRestore = sentBeforeRestore.union(TimeSet.of(grid.endingIn(loss.rows())));
      affected = reaches.isEmpty() ? TimeSet.EMPTY : affected;
    } else if (loss instanceof Loss.Hidden
        && !reaches.isEmpty()
        && !loss.rows().contains(facts.rows().first(series))) {
      // The first row of a new series has no predecessor that could have expired.
      affected = affected.intersect(grid.touching(loss.rows()));
    }
    incomplete.merge(loss.cause(), affected, TimeSet::union);
  }

  private void addReset(SeriesKey series, Loss.Reset reset, boolean spans, boolean combined)
      throws StatusException {
    TimeSet affected = computedWith(reset, spans);
    if (!affected.isEmpty()) {
      TimeSet restarted =
          spans
              ? TimeSet.of(grid.touching(new TimeRange(facts.rows().first(series), Long.MAX_VALUE)))
              : facts.rows().windows(series, grid, affected.span());
      TimeSet corrected = combined ? TimeSet.EMPTY : grid.touching(reset.correctedSince());
      withDeletedSeries = withDeletedSeries.union(affected.minus(restarted).minus(corrected));
    }
  }

  /** Returns the windows whose stored results can contain the rows of a series before its reset. */
  private TimeSet computedWith(Loss.Reset reset, boolean spans) {
    TimeRange times = spans ? new TimeRange(reset.rows().first(), Long.MAX_VALUE) : reset.rows();
    TimeRange possible =
        grid.touching(times)
            .intersect(grid.endingIn(TimeRange.before(reset.until())))
            .intersect(TimeRange.before(pass.firstNew()))
            .intersect(windows);
    return reset.beforeQuery() && pass.purpose().trustsSkippedWindows()
        ? listedAsDeleted.intersect(possible)
        : TimeSet.of(possible);
  }

  /** Returns why a window cannot be computed. */
  Optional<Cause> cause(long start) {
    return incomplete.entrySet().stream()
        .filter(one -> one.getValue().contains(start))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether another cluster may have a result that a restore has lost here. */
  boolean wasSentBeforeRestore(long start) {
    return sentBeforeRestore.contains(start);
  }

  /** Returns whether a stored result can contain a series that a new one would lack. */
  boolean hasDeletedSeries(long start) {
    return withDeletedSeries.contains(start);
  }
}
