package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Order;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code m4}: the first, the last, the smallest and the greatest point of each window, which is
 * enough to draw a chart. A point in several windows is returned once.
 */
final class OutlinedWindows implements SeriesTransform {
  /** Limit of overlapping windows, each of which keeps four points. */
  private static final long OVERLAPPING_MAX = 10_000;

  private final TSDataType type;
  private final Order order;
  private final boolean byTime;

  /**
   * Begin of the first window, length, and distance of two beginnings, in milliseconds or in
   * points.
   */
  private long begin;

  private final long end;
  private final long length;
  private final long step;
  private boolean begun;
  private long count;

  /** The number of the next window to open. */
  private long next;

  private final Deque<Window> open = new ArrayDeque<>();

  /** Points of closed windows, by time. They wait, since open windows may yield earlier points. */
  private final TreeMap<Long, Column> closed = new TreeMap<>();

  /**
   * @param value of one position
   */
  private record Point(long timeMs, Column value) {}

  /** Its points so far. */
  private static final class Window {
    private final long end;
    private final Point first;
    private Point last;
    private Point least;
    private Point greatest;

    Window(long end, Point first) {
      this.end = end;
      this.first = first;
      this.least = first;
      this.greatest = first;
    }
  }

  private OutlinedWindows(
      TSDataType type, boolean byTime, long begin, long end, long length, long step) {
    this.type = type;
    this.order = Order.within(type);
    this.byTime = byTime;
    this.begin = begin;
    this.begun = begin != Long.MIN_VALUE;
    this.end = end;
    this.length = length;
    this.step = step;
  }

  static SeriesTransform of(TSDataType type, Attributes attributes) throws StatusException {
    if (!Order.numeric(type)) {
      throw attributes.refusal("takes numbers, not " + type);
    }
    boolean bySize = attributes.get("windowSize") != null;
    if (bySize == (attributes.get("timeInterval") != null)) {
      throw attributes.refusal("takes either attribute \"windowSize\" or \"timeInterval\"");
    }
    long length = attributes.whole(bySize ? "windowSize" : "timeInterval", 0);
    long step = attributes.whole("slidingStep", length);
    if (length <= 0 || step <= 0 || length / step > OVERLAPPING_MAX) {
      throw attributes.refusal(
          ("requires windows and steps greater than 0, and allows at most %d"
                  + " overlapping windows")
              .formatted(OVERLAPPING_MAX));
    }
    return bySize
        ? new OutlinedWindows(type, false, 0, Long.MAX_VALUE, length, step)
        : new OutlinedWindows(
            type,
            true,
            attributes.whole("displayWindowBegin", Long.MIN_VALUE),
            attributes.whole("displayWindowEnd", Long.MAX_VALUE),
            length,
            step);
  }

  @Override
  public TSDataType type() {
    return type;
  }

  @Override
  public void take(long timeMs, Column values, int row, NewPoints made) {
    long place = byTime ? timeMs : count++;
    if (!begun) {
      begin = place;
      begun = true;
    }
    if (place < begin || place >= end) {
      return;
    }
    while (!open.isEmpty() && open.peek().end <= place) {
      close(open.remove());
    }
    write(open.isEmpty() ? timeMs : open.peek().first.timeMs(), made);
    Point point = new Point(timeMs, values.getRegionCopy(row, 1));
    open(place, point);
    for (Window window : open) {
      window.last = point;
      if (order.of(point.value(), 0, window.least.value(), 0) < 0) {
        window.least = point;
      }
      if (order.of(point.value(), 0, window.greatest.value(), 0) > 0) {
        window.greatest = point;
      }
    }
  }

  /** Opens the windows that began since the last point and end after this one. */
  private void open(long place, Point point) {
    // Unsigned, since the distance of two times may exceed a signed long.
    long passed = place - begin;
    long last = Long.divideUnsigned(passed, step);
    boolean all = Long.compareUnsigned(passed, length) < 0;
    long first = all ? 0 : Long.divideUnsigned(passed - length, step) + 1;
    for (next = Math.max(next, first); next <= last; next++) {
      long windowEnd = begin + next * step + length;
      open.add(new Window(windowEnd < begin ? Long.MAX_VALUE : windowEnd, point));
    }
  }

  /** Of equal values the last one is enough. */
  private void close(Window window) {
    closed.put(window.first.timeMs(), window.first.value());
    closed.put(window.last.timeMs(), window.last.value());
    for (Point point : List.of(window.least, window.greatest)) {
      if (order.of(point.value(), 0, window.last.value(), 0) != 0) {
        closed.put(point.timeMs(), point.value());
      }
    }
  }

  private void write(long beforeMs, NewPoints made) {
    while (!closed.isEmpty() && closed.firstKey() < beforeMs) {
      made.add(closed.firstKey(), closed.remove(closed.firstKey()), 0);
    }
  }

  @Override
  public void end(NewPoints made) {
    open.forEach(this::close);
    closed.forEach((timeMs, value) -> made.add(timeMs, value, 0));
  }
}
