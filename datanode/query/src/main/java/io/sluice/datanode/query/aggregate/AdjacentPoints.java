package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup.Point;
import org.apache.tsfile.block.column.Column;

/**
 * The points before and after the current window of one series. The accumulators of all windows
 * share it and report the rows as they add them in ascending order, so a lookup is needed only for
 * the first window and if the next point is not in the current block. Not thread-safe.
 */
final class AdjacentPoints {
  private final PointLookup lookup;
  private final long gapMsMax;

  private Point latest;
  private Point beforeFirst;
  private boolean beforeFirstKnown;
  private Point next;
  private boolean nextKnown;

  /**
   * @param gapMsMax how far from a window a lookup has to search
   */
  AdjacentPoints(PointLookup lookup, long gapMsMax) {
    this.lookup = lookup;
    this.gapMsMax = gapMsMax;
  }

  /** The last point that was added; null before the first. */
  Point latest() {
    return latest;
  }

  /**
   * @param following the first row of the block that has not been added yet
   */
  void added(Point point, Column times, Column values, int following) {
    latest = point;
    int row = following;
    while (row < times.getPositionCount() && values.isNull(row)) {
      row++;
    }
    nextKnown = row < times.getPositionCount();
    next = nextKnown ? Point.of(times, values, row) : null;
  }

  /** The last point before a window that no added point precedes; null if there is none. */
  Point beforeFirst(TimeRange window) throws StatusException {
    if (!beforeFirstKnown && window.first() != Long.MIN_VALUE) {
      long lastMs = window.first() - 1;
      boolean unlimited = gapMsMax == Long.MAX_VALUE || lastMs < Long.MIN_VALUE + gapMsMax;
      beforeFirst =
          lookup.find(new TimeRange(unlimited ? Long.MIN_VALUE : lastMs - gapMsMax, lastMs), true);
      beforeFirstKnown = true;
    }
    return beforeFirst;
  }

  /** Returns whether {@link #after} finds a point. That is false if there is no lookup. */
  boolean existsAfter(TimeRange window) throws StatusException {
    return lookup != null && after(window) != null;
  }

  /** The first point after a window whose rows have all been added; null if there is none. */
  Point after(TimeRange window) throws StatusException {
    // A lookup can find a point that was written after the scan began, and that is never added.
    if (!nextKnown || (next != null && next.timeMs() <= window.last())) {
      long firstMs = window.last() + 1;
      boolean unlimited = gapMsMax == Long.MAX_VALUE || firstMs > Long.MAX_VALUE - gapMsMax;
      next =
          lookup.find(
              new TimeRange(firstMs, unlimited ? Long.MAX_VALUE : firstMs + gapMsMax), false);
      nextKnown = true;
    }
    return next;
  }
}
