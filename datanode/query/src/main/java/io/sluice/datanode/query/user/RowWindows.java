package io.sluice.datanode.query.user;

import io.sluice.datanode.query.expression.Order;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.udf.api.customizer.strategy.AccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.SessionTimeWindowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.SlidingSizeWindowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.SlidingTimeWindowAccessStrategy;
import org.apache.iotdb.udf.api.customizer.strategy.StateWindowAccessStrategy;
import org.apache.iotdb.udf.api.type.Type;

/** Divides rows into the windows that a function has asked for. Not thread-safe. */
abstract class RowWindows {
  /** Limit of rows in one window, which are in memory. */
  static final int ROWS_MAX = 100_000;

  /** Limit of consecutive empty windows, which occur when rows are far apart and windows short. */
  private static final int EMPTY_MAX = 1_000_000;

  private static final int DROPPED_MAX = 1_000;

  private final List<Type> types;

  private final Taker taker;
  private final List<UserRow> rows = new ArrayList<>();

  /** Number of leading {@link #rows} that no window needs any more. */
  private int dropped;

  private long heapBytes;

  /** Receives the windows in order. */
  @FunctionalInterface
  interface Taker {
    /** Throws what the function throws. */
    void take(UserWindow window) throws Exception;
  }

  private RowWindows(List<Type> types, Taker taker) {
    this.types = types;

    this.taker = taker;
  }

  static RowWindows of(AccessStrategy asked, List<Type> types, Taker taker) {
    if (asked instanceof SlidingSizeWindowAccessStrategy size) {
      return new BySize(size, types, taker);
    } else if (asked instanceof SlidingTimeWindowAccessStrategy time) {
      return new ByTime(time, types, taker);
    } else if (asked instanceof SessionTimeWindowAccessStrategy session) {
      return new ByNeighbours(
          types,
          taker,
          session.getDisplayWindowBegin(),
          session.getDisplayWindowEnd(),
          (first, last, row) -> row.time() - last.time() <= session.getSessionTimeGap());
    }
    StateWindowAccessStrategy state = (StateWindowAccessStrategy) asked;
    return new ByNeighbours(
        types,
        taker,
        state.getDisplayWindowBegin(),
        state.getDisplayWindowEnd(),
        (first, last, row) -> same(first.values()[0], row.values()[0], state.getDelta()));
  }

  private static boolean same(Object first, Object value, double delta) {
    if (first instanceof Long a && value instanceof Long b) {
      return Math.abs(Order.difference(b, a)) <= delta;
    }
    return first instanceof Number a && value instanceof Number b
        ? Math.abs(b.doubleValue() - a.doubleValue()) <= delta
        : first == null ? value == null : first.equals(value);
  }

  abstract void take(UserRow row) throws Exception;

  abstract void end() throws Exception;

  final void add(UserRow row) {
    if (size() == ROWS_MAX) {
      throw new IllegalStateException("a window has more than " + ROWS_MAX + " rows");
    }
    heapBytes += row.heapBytes();
    rows.add(row);
  }

  /** Returns the heap of the rows that are kept. */
  final long heapBytes() {
    return heapBytes;
  }

  final int size() {
    return rows.size() - dropped;
  }

  final UserRow row(int at) {
    return rows.get(dropped + at);
  }

  final void drop(int count) {
    for (int i = dropped; i < dropped + count; i++) {
      heapBytes -= rows.set(i, null).heapBytes();
    }
    dropped += count;
    if (dropped > DROPPED_MAX && dropped > rows.size() / 2 || dropped == rows.size()) {
      rows.subList(0, dropped).clear();
      dropped = 0;
    }
  }

  /** Passes a window with the first kept rows to the function. */
  final void give(int count, long startMs, long endMs) throws Exception {
    List<UserRow> given = List.copyOf(rows.subList(dropped, dropped + count));
    taker.take(new UserWindow(types, given, startMs, endMs));
  }

  final void give(int count) throws Exception {
    give(count, row(0).time(), row(count - 1).time());
  }

  /** Windows of a fixed number of rows; the last ones may have fewer. */
  private static final class BySize extends RowWindows {
    private final int length;
    private final int step;
    private long seen;
    private long next;

    BySize(SlidingSizeWindowAccessStrategy asked, List<Type> types, Taker taker) {
      super(types, taker);
      this.length = asked.getWindowSize();
      this.step = asked.getSlidingStep();
    }

    @Override
    void take(UserRow row) throws Exception {
      if (seen++ >= next) {
        add(row);
      }
      if (size() == length) {
        giveNext();
      }
    }

    private void giveNext() throws Exception {
      give(Math.min(length, size()));
      next += step;
      drop(Math.min(step, size()));
    }

    @Override
    void end() throws Exception {
      while (size() > 0) {
        giveNext();
      }
    }
  }

  /** Windows of a fixed duration, including empty ones up to the last row. */
  private static final class ByTime extends RowWindows {
    private final long length;
    private final long step;
    private final long stop;
    private long start;
    private int empty;

    ByTime(SlidingTimeWindowAccessStrategy asked, List<Type> types, Taker taker) {
      super(types, taker);
      this.length = asked.getTimeInterval();
      this.step = asked.getSlidingStep();
      this.start = asked.getDisplayWindowBegin();
      this.stop = asked.getDisplayWindowEnd();
    }

    @Override
    void take(UserRow row) throws Exception {
      start = start == Long.MIN_VALUE ? row.time() : start;
      while (start < stop && row.time() >= end(start)) {
        giveNext();
      }
      if (row.time() >= start && row.time() < stop) {
        add(row);
      }
    }

    private long end(long from) {
      return from > stop - length && stop - length < stop ? stop : from + length;
    }

    private void giveNext() throws Exception {
      int count = before(end(start));
      empty = count == 0 ? empty + 1 : 0;
      if (empty > EMPTY_MAX) {
        throw new IllegalStateException("more than " + EMPTY_MAX + " windows without rows");
      }
      give(count, start, start + length - 1);
      start = Math.addExact(start, step);
      drop(before(start));
    }

    private int before(long time) {
      int count = 0;
      while (count < size() && row(count).time() < time) {
        count++;
      }
      return count;
    }

    @Override
    void end() throws Exception {
      while (start < stop && size() > 0) {
        giveNext();
      }
    }
  }

  /** Windows that continue as long as each row belongs to the rows before. */
  private static final class ByNeighbours extends RowWindows {
    private final long start;
    private final long stop;
    private final Belonging belonging;

    @FunctionalInterface
    interface Belonging {
      boolean holds(UserRow first, UserRow last, UserRow row);
    }

    ByNeighbours(List<Type> types, Taker taker, long start, long stop, Belonging belonging) {

      super(types, taker);
      this.start = start;
      this.stop = stop;
      this.belonging = belonging;
    }

    @Override
    void take(UserRow row) throws Exception {
      if (row.time() < start || row.time() >= stop) {
        return;
      }
      if (size() > 0 && !belonging.holds(row(0), row(size() - 1), row)) {
        end();
      }
      add(row);
    }

    @Override
    void end() throws Exception {
      if (size() > 0) {
        give(size());
        drop(size());
      }
    }
  }
}
