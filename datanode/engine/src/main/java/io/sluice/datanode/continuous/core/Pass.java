package io.sluice.datanode.continuous.core;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.aggregate.Reach;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One sweep over the windows of a query. Most runs have only one.
 *
 * @param windows the finished windows that it may change
 * @param due those that it computes even if they have no rows
 * @param firstNew this and later windows had not finished at the previous run
 * @param watched whether the query has existed, and missed no run, while the new windows finished
 */
public record Pass(
    Purpose purpose,
    WindowGrid grid,
    TimeRange windows,
    TimeRange due,
    long firstNew,
    boolean watched) {
  /** Determines which rows a pass looks at, and which stored results it may replace. */
  public enum Purpose {
    /** Applies the changes since the previous run. */
    FOLLOW,
    /** The same, if an earlier version has executed that run. */
    TAKE_OVER,
    /** Compares the results of an earlier version with their rows, and replaces none. */
    AUDIT,
    /** Reads the history of targets that were deleted or left out. */
    BACKFILL,
    /** Reads the history for a new query. */
    CREATE,
    RECOMPUTE,
    /** Stores the results of the existing rows, even if others are lost. */
    FORCE;

    /** Returns whether it looks at all rows instead of the changed ones. */
    public boolean readsHistory() {
      return this != FOLLOW && this != TAKE_OVER;
    }

    /**
     * Returns whether an earlier pass has listed the results that were stored before the query's
     * own.
     */
    boolean trustsSkippedWindows() {
      return this == FOLLOW || this == BACKFILL;
    }

    boolean isRequested() {
      return this == CREATE || this == RECOMPUTE || this == FORCE;
    }
  }

  /** Returns a further pass of the same run. */
  public Pass then(Purpose other, TimeRange times) {
    return new Pass(
        other, grid, windows.intersect(grid.touching(times)), TimeRange.NONE, firstNew, watched);
  }

  /**
   * Returns the windows whose results change with the rows in a range, given the rows around it.
   */
  TimeSet affectedBy(TimeRange changed, List<Reach> reaches) throws StatusException {
    TimeRange times = changed.intersect(WindowGrid.TIMES);
    if (times.empty()) {
      return TimeSet.EMPTY;
    }
    List<TimeRange> affected = new ArrayList<>(List.of(times));
    for (Reach reach : reaches) {
      var later =
          new TimeRange(
              times.last() + 1,
              times.last() + Math.min(reach.gapMax(), WindowGrid.TIMES.last() - times.last()));
      Optional<Long> next =
          reach.rows().findRow(later, /* latest= */ false).map(PointLookup.Row::time);
      Optional<TimeRange> untilNext = next.map(time -> later.intersect(TimeRange.before(time)));
      affected.addAll(
          reach
              .further()
              .affectedBy(reach.spansWindows() ? times.span(untilNext.orElse(later)) : times));
      switch (reach.shape()) {
        case DIFFERENCE -> next.ifPresent(time -> affected.add(new TimeRange(time, time)));
        case STEP -> affected.add(untilNext.orElse(later));
        case LINE -> {
          untilNext.ifPresent(affected::add);
          var earlier =
              new TimeRange(
                  times.first()
                      - Math.min(reach.gapMax(), times.first() - WindowGrid.TIMES.first()),
                  times.first() - 1);
          reach
              .rows()
              .findRow(earlier, /* latest= */ true)
              .ifPresent(row -> affected.add(new TimeRange(row.time(), times.first())));
        }
      }
    }
    return grid.touching(new TimeSet(affected)).intersect(windows);
  }
}
