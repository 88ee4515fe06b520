package io.sluice.datanode.continuous;

import io.sluice.common.time.TimeRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which results of some series may be written (ADR 82).
 *
 * @param gone times at which the series have lost rows
 * @param lost times for which a restore has lost rows and results
 */
record WindowRules(WindowGrid grid, Set<TimeRange> gone, List<TimeRange> lost) {
  /** Another cluster may have the result of a window that ended in a lost period. */
  boolean mayAdd(long start) {
    long last = grid.end(start) - 1;
    return lost.stream().noneMatch(period -> period.contains(last));
  }

  /** Returns whether a stored result may be replaced or removed. */
  boolean mayChange(long start) {
    var window = new TimeRange(start, grid.end(start) - 1);
    return mayAdd(start) && gone.stream().noneMatch(window::overlaps);
  }

  /** Returns these rules for series whose points before a time have expired. */
  WindowRules expiredBefore(long firstShownTime) {
    Set<TimeRange> all = new HashSet<>(gone);
    if (firstShownTime != Long.MIN_VALUE) {
      all.add(new TimeRange(Long.MIN_VALUE, firstShownTime - 1));
    }
    return new WindowRules(grid, all, lost);
  }
}
