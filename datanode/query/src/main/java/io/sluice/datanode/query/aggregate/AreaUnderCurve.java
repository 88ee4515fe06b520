package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup.Point;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.series.Statistic;
import java.util.List;
import java.util.Objects;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;

/**
 * The area under the curve through the points of a series, and the time for which the curve is
 * defined. Rows must be added, and accumulators merged, in ascending order of time.
 */
final class AreaUnderCurve implements Accumulator {
  /**
   * The arguments of a row that stands for several points. Only steps can be computed from them.
   */
  static final List<Statistic> STATISTICS =
      List.of(
          Statistic.FIRST,
          Statistic.FIRST_MS,
          Statistic.LAST,
          Statistic.LAST_MS,
          Statistic.AREA,
          Statistic.COVERED);

  private final Options options;
  private final AdjacentPoints adjacent;

  /** Both are null until a point is added. */
  private Point first;

  private Point last;

  /** The point before {@link #first} among the rows of the query; null if there is none. */
  private Point previous;

  /** In values times ticks. */
  private double area;

  private double coveredMs;

  /**
   * @param average whether the area is divided by the covered time instead of the unit
   * @param linear whether straight lines connect the points; otherwise a value holds until the next
   * @param extend whether the first and last value hold until the edges of the window; otherwise
   *     the points outside of it are used
   * @param gapMsMax the longest line, or the longest time for which a value holds
   * @param knownBefore the time at which the last value of the series stops holding
   */
  record Options(
      boolean average,
      boolean linear,
      boolean extend,
      double gapMsMax,
      long unitMs,
      long knownBefore) {}

  AreaUnderCurve(Options options, AdjacentPoints adjacent) {
    this.options = options;
    this.adjacent = adjacent;
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) {
    Point before = last;
    for (int row = from; row < to; row++) {
      if (arguments[0].isNull(row)) {
        continue;
      }
      if (arguments.length == 1) {
        Point point = Point.of(times, arguments[0], row);
        append(point, adjacent.latest());
        last = point;
      } else {
        append(Point.of(arguments[1], arguments[0], row), adjacent.latest());
        last = Point.of(arguments[3], arguments[2], row);
        area += arguments[4].getDouble(row);
        coveredMs += arguments[5].getDouble(row);
      }
    }
    if (!Objects.equals(last, before)) {
      adjacent.added(last, times, arguments[0], options.linear() ? to : times.getPositionCount());
    }
  }

  @Override
  public void merge(Accumulator other) {
    AreaUnderCurve later = (AreaUnderCurve) other;
    if (later.first != null) {
      append(later.first, later.previous);
      last = later.last;
      join(later);
    }
  }

  private void append(Point point, Point itsPrevious) {
    if (first == null) {
      first = point;
      previous = itsPrevious;
    } else {
      connect(last, point, Long.MIN_VALUE, Long.MAX_VALUE);
    }
  }

  @Override
  public void join(Accumulator other) {
    area += ((AreaUnderCurve) other).area;
    coveredMs += ((AreaUnderCurve) other).coveredMs;
  }

  @Override
  public void bound(TimeRange window, boolean endIncluded) throws StatusException {
    boolean hasStart = window.first() != Long.MIN_VALUE;
    boolean hasEnd = window.last() != Long.MAX_VALUE;
    long startMs = endIncluded && hasStart ? window.first() - 1 : window.first();
    long endMs = endIncluded || !hasEnd ? window.last() : window.last() + 1;
    if (options.extend()) {
      if (first != null && hasStart) {
        cover(
            first.value(), Math.min(options.gapMsMax(), Order.difference(first.timeMs(), startMs)));
      }
      if (last != null && hasEnd) {
        cover(
            last.value(),
            Math.min(
                options.gapMsMax(), Order.difference(heldUntil(endMs, window), last.timeMs())));
      }
      return;
    }
    Point before = first == null ? adjacent.latest() : previous;
    if (before == null) {
      before = adjacent.beforeFirst(window);
    }
    if (before != null && first != null) {
      connect(before, first, startMs, endMs);
    }
    Point latest = last == null ? before : last;
    if (latest != null && hasEnd) {
      Point after =
          options.linear()
              ? adjacent.after(window)
              : new Point(heldUntil(endMs, window), latest.value());
      if (after != null) {
        connect(latest, after, startMs, endMs);
      }
    }
  }

  /** Only a later point, as in a forecast, lets a value hold in time that is not yet known. */
  private long heldUntil(long endMs, TimeRange window) throws StatusException {
    return endMs <= options.knownBefore() || adjacent.existsAfter(window)
        ? endMs
        : options.knownBefore();
  }

  /** Adds the part of the curve between two consecutive points that lies between two times. */
  private void connect(Point from, Point to, long startMs, long endMs) {
    // All three are relative to the first point.
    double gapMs = Order.difference(to.timeMs(), from.timeMs());
    double leftMs = Order.difference(Math.max(from.timeMs(), startMs), from.timeMs());
    double rightMs = Order.difference(Math.min(to.timeMs(), endMs), from.timeMs());
    if (!options.linear()) {
      cover(from.value(), Math.min(rightMs, options.gapMsMax()) - leftMs);
    } else if (gapMs <= options.gapMsMax()) {
      // The mean of a straight line is its value in the middle.
      double middle = (leftMs + rightMs) / 2 / gapMs;
      cover(from.value() * (1 - middle) + to.value() * middle, rightMs - leftMs);
    }
  }

  private void cover(double mean, double lengthMs) {
    if (lengthMs > 0) {
      area += mean * lengthMs;
      coveredMs += lengthMs;
    }
  }

  @Override
  public void write(ColumnBuilder results) {
    if (coveredMs == 0) {
      results.appendNull();
    } else {
      results.writeDouble(area / (options.average() ? coveredMs : options.unitMs()));
    }
  }
}
