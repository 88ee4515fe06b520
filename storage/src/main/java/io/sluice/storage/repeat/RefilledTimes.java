package io.sluice.storage.repeat;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects the timestamps of one series that have points again after a client has deleted them.
 * Performs no I/O.
 *
 * <p>A few points are listed exactly. Many come from a repair, which leaves nothing deleted between
 * them, so they are listed as spans. A span never crosses the edge of a deletion, because that
 * deletion may have followed the repair.
 */
public final class RefilledTimes {
  private static final int EXACT_POINTS_MAX = 100;

  private final DeletedRanges deleted;
  private final TimeRange span;

  /** The first timestamp of each interval that lies in the same deletions throughout. */
  private final NavigableSet<Long> edges = new TreeSet<>();

  private final Map<Long, TimeRange> spans = new TreeMap<>();
  private final List<TimeRange> points = new ArrayList<>();

  RefilledTimes(List<TimeRange> deletions) {
    deleted = DeletedRanges.of(deletions);
    span = deletions.stream().reduce(TimeRange.NONE, TimeRange::span);
    for (TimeRange deletion : deletions) {
      edges.add(deletion.first());
      if (deletion.last() < Long.MAX_VALUE) {
        edges.add(deletion.last() + 1);
      }
    }
  }

  /** Returns the times whose points the caller must add. */
  public TimeRange span() {
    return span;
  }

  /** Adds a visible point of the source. */
  public void add(long time) {
    var point = new TimeRange(time, time);
    if (deleted.touch(point)) {
      spans.merge(edges.floor(time), point, TimeRange::span);
      if (points.size() <= EXACT_POINTS_MAX) {
        points.add(point);
      }
    }
  }

  /** Returns the ranges, which are single points only if there are at most {@code exactMax}. */
  public List<TimeRange> ranges(int exactMax) {
    return List.copyOf(
        points.size() <= Math.min(exactMax, EXACT_POINTS_MAX) ? points : spans.values());
  }
}
