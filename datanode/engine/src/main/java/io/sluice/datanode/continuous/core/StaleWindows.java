package io.sluice.datanode.continuous.core;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.aggregate.Reach;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the windows of one target that a pass must compute. Not thread-safe. */
public final class StaleWindows {
  /**
   * A longer series of windows without rows gets no new results. It usually comes from a wrong
   * clock.
   */
  private static final int GAP_WINDOWS_MAX = 100_000;

  private final Pass pass;
  private final Lineage lineage;
  private final List<TimeRange> withRows = new ArrayList<>();
  private final List<TimeRange> others = new ArrayList<>();
  private final List<TimeRange> ifStored = new ArrayList<>();
  private final List<TimeRange> changed = new ArrayList<>();
  private final List<TimeRange> longGaps = new ArrayList<>();

  /**
   * The collected windows.
   *
   * @param ifStored further windows, of which only those with a result are computed
   * @param withRows those that are known to have rows
   * @param changed those that a write or a correction is known to have affected
   * @param longGaps those that would have a result, but are too many
   */
  public record Windows(
      TimeSet always, TimeSet ifStored, TimeSet withRows, TimeSet changed, TimeSet longGaps) {}

  /**
   * The new rows of a series.
   *
   * @param recorded false if they can include old rows
   */
  public record Written(TimeSet times, boolean recorded) {}

  public StaleWindows(Pass pass, Lineage lineage) {
    this.pass = pass;
    this.lineage = lineage;
  }

  /** Adds the windows that do not depend on writes. Call this once in each pass. */
  public void addDue(SourceFacts facts) throws StatusException {
    others.add(pass.due());
    if (!pass.due().empty() && lineage.reaches().anyMatch(Reach::spansWindows)) {
      addGap(new TimeRange(pass.firstNew(), pass.due().first() - 1), /* reported= */ true);
    }
    if (pass.purpose() == Pass.Purpose.RECOMPUTE) {
      addGap(pass.windows(), /* reported= */ false);
    }
    if (!pass.purpose().readsHistory()) {
      for (Lineage.Term term : lineage.terms()) {
        for (TimeRange deleted :
            term.series().stream()
                .map(facts::corrections)
                .reduce(TimeSet.EMPTY, TimeSet::union)
                .ranges()) {
          addCorrection(deleted, term.reaches());
        }
        if (term.role() == Lineage.Role.HELD) {
          for (SeriesKey series : term.series()) {
            addCompleted(facts, series, term.reaches());
          }
        }
      }
    }
  }

  /** Held values can become known without any write. */
  private void addCompleted(SourceFacts facts, SeriesKey series, List<Reach> reaches)
      throws StatusException {
    WindowGrid grid = pass.grid();
    TimeRange windows = grid.touching(facts.completed(series)).intersect(pass.windows());
    if (grid.count(windows) <= WindowGrid.NEARBY_WINDOWS) {
      others.add(windows);
      return;
    }
    // The range can begin long before the first row.
    List<TimeRange> starts = new ArrayList<>();
    facts
        .rows()
        .windows(series, grid, windows)
        .ranges()
        .forEach(one -> starts.add(grid.rowsOf(one)));
    if (facts.rows().first(series) < windows.first()) {
      starts.add(new TimeRange(windows.first(), windows.first()));
    }
    for (TimeRange times : grid.bridged(new TimeSet(starts)).ranges()) {
      others.add(grid.touching(times));
      pass.affectedBy(times, reaches)
          .intersect(windows)
          .minus(TimeSet.of(grid.touching(times)))
          .ranges()
          .forEach(range -> addGap(range, /* reported= */ false));
    }
  }

  private void addCorrection(TimeRange deleted, List<Reach> reaches) throws StatusException {
    List<TimeRange> affected = pass.affectedBy(deleted, reaches).ranges();
    changed.addAll(affected);
    ifStored.addAll(affected);
    if (!reaches.isEmpty()) {
      affected.forEach(range -> addGap(range, /* reported= */ false));
    }
    // Rows remain only in the windows at both ends, which may have had no result so far.
    others.add(pass.grid().touching(new TimeRange(deleted.first(), deleted.first())));
    others.add(pass.grid().touching(new TimeRange(deleted.last(), deleted.last())));
  }

  /** Adds the windows that depend on new rows. */
  public void addWritten(Map<SeriesKey, Written> bySeries) throws StatusException {
    for (Lineage.Term term : lineage.terms()) {
      for (SeriesKey series : term.series()) {
        if (bySeries.containsKey(series)) {
          addWritten(bySeries.get(series), term.reaches());
        }
      }
    }
  }

  private void addWritten(Written written, List<Reach> reaches) throws StatusException {
    withRows.addAll(pass.grid().touching(written.times()).ranges());
    // Each range costs a lookup.
    for (TimeRange times :
        (reaches.isEmpty() ? written.times() : pass.grid().bridged(written.times())).ranges()) {
      TimeRange own = pass.grid().touching(times);
      TimeSet affected = pass.affectedBy(times, reaches);
      others.add(own);
      affected
          .minus(TimeSet.of(own))
          .ranges()
          .forEach(range -> addGap(range, /* reported= */ true));
      if (written.recorded()) {
        changed.addAll(affected.ranges());
      }
    }
  }

  private void addGap(TimeRange windows, boolean reported) {
    if (pass.grid().count(windows) <= GAP_WINDOWS_MAX) {
      others.add(windows);
      return;
    }
    ifStored.add(windows);
    if (reported) {
      longGaps.add(windows);
    }
  }

  public Windows finish() {
    TimeSet always = new TimeSet(others).intersect(pass.windows());
    return new Windows(
        always,
        new TimeSet(ifStored).minus(always),
        new TimeSet(withRows),
        new TimeSet(changed),
        new TimeSet(longGaps).minus(always));
  }
}
