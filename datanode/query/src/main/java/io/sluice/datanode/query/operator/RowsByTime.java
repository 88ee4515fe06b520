package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * GROUP BY time: a row for each window, also for one without rows. Windows may overlap. Rows are
 * aggregated once, in panes between two adjacent borders of windows; the panes of a window are
 * merged. The first column is the last moment of a window, the others are the aggregates.
 */
public final class RowsByTime extends RowsOver {
  private static final int BLOCK_ROWS = 1_000;
  private static final int PANES_MAX = 1_000;

  /** About the hours of a year, so that windows of months consist of few panes. */
  private static final int PANES_OF_MONTHS_MAX = 10_000;

  private static final int MONTHS_MAX = 10_000;

  private final Groups groups;
  private final TimeWindows windows;
  private final TimeRange times;
  private final boolean endsIncluded;
  private final Borders borders;
  private final Deque<Pane> panes = new ArrayDeque<>();
  private final Reservation accumulators = memory.part();
  private TsBlock block;
  private int row;
  private boolean ended;
  private int groupsMax;

  /** The rows from one border to before the next. */
  private record Pane(long firstMs, Accumulator[] group) {}

  /**
   * @param rows in ascending order of time
   * @param times the range that is read, which can be narrower than the windows
   * @param timeBase whose months are meant
   */
  public RowsByTime(
      RowBlocks rows, Groups groups, GroupBy.Windows windows, TimeRange times, TimeBase timeBase) {
    super(rows);
    this.groups = groups;
    this.times = times;
    this.endsIncluded = windows.endsIncluded();
    this.windows = new TimeWindows(windows, timeBase);
    this.borders =
        new Borders(new TimeWindows(windows, timeBase), new TimeWindows(windows, timeBase));
  }

  /**
   * @throws StatusException when there are more windows than are possible
   */
  public static void check(GroupBy.Windows windows, TimePrecision precision)
      throws StatusException {
    TimeWindows.check(windows, precision);
  }

  /**
   * Time intervals that lie completely inside or outside of each window; null if a window would
   * have too many of them.
   *
   * @param timeBase whose months are meant
   */
  public static Panes panes(GroupBy.Windows windows, TimeBase timeBase) {
    long stepMs = windows.step().ticks();
    long lengthMs = windows.length().ticks();
    if (windows.calendar() != null
        || windows.step().months() != 0
        || windows.length().months() != 0) {
      return ofCalendar(windows, timeBase);
    }
    long paneMs = common(stepMs, lengthMs);
    return Math.max(stepMs, lengthMs) / paneMs > PANES_MAX
        ? null
        : new Panes(windows.times().first(), paneMs);
  }

  /**
   * Panes of one hour, since days and months begin at full hours in each zone, also with daylight
   * saving time.
   */
  private static Panes ofCalendar(GroupBy.Windows windows, TimeBase timeBase) {
    TimeWindows all = new TimeWindows(windows, timeBase);
    long originMs = windows.times().first();
    long longestMs = 1;
    long paneMs = 0;
    for (int i = 0; all.hasNext(); i++) {
      if (i == MONTHS_MAX) {
        return null;
      }
      TimeWindow window = all.next();
      if (i == 0) {
        originMs = window.firstMs();
      }
      paneMs = common(paneMs, window.firstMs() - originMs);
      if (window.lastMs() < windows.times().last()) {
        paneMs = common(paneMs, window.lastMs() + 1 - originMs);
      }
      longestMs = Math.max(longestMs, window.lastMs() - window.firstMs());
    }
    if (paneMs == 0) {
      return new Panes(originMs, longestMs + 1); // a single window
    }
    return longestMs / paneMs > PANES_OF_MONTHS_MAX ? null : new Panes(originMs, paneMs);
  }

  private static long common(long oneMs, long otherMs) {
    return BigInteger.valueOf(oneMs).gcd(BigInteger.valueOf(otherMs)).longValue();
  }

  @Override
  public TsBlock next() throws StatusException {
    if (!windows.hasNext()) {
      return null;
    }
    Cancellation.check();
    AggregatedRows answer = groups.answer(windows.remaining(BLOCK_ROWS), memory);
    while (windows.hasNext() && !answer.isFull()) {
      TimeWindow window = windows.next();
      readTo(window.lastMs());
      while (!panes.isEmpty() && panes.peek().firstMs() < window.firstMs()) {
        Groups.discard(panes.remove().group());
      }
      Accumulator[] group = openGroup();
      for (Pane pane : panes) {
        for (int i = 0; i < group.length && pane.firstMs() <= window.lastMs(); i++) {
          group[i].merge(pane.group()[i]);
        }
      }
      Groups.bound(
          group, times.intersect(new TimeRange(window.firstMs(), window.lastMs())), endsIncluded);
      groups.write(group, window.labelMs(), window.lastMs(), answer);
    }
    return answer.build();
  }

  private Accumulator[] openGroup() throws StatusException {
    groupsMax = Math.max(groupsMax, panes.size() + 1);
    accumulators.resize(groups.heapBytes(groupsMax));
    return groups.open();
  }

  /** Aggregates all rows up to {@code lastMs}, the last moment before a border, into panes. */
  private void readTo(long lastMs) throws StatusException {
    while (look() && block.getTimeByIndex(row) <= lastMs) {
      borders.moveTo(block.getTimeByIndex(row));
      Accumulator[] group = openGroup();
      while (look() && borders.before(block.getTimeByIndex(row))) {
        int from = row;
        while (row < block.getPositionCount() && borders.before(block.getTimeByIndex(row))) {
          row++;
        }
        groups.add(group, from, row);
      }
      panes.add(new Pane(borders.firstMs(), group));
    }
  }

  private boolean look() throws StatusException {
    while (!ended && (block == null || row == block.getPositionCount())) {
      block = rows.next();
      row = 0;
      ended = block == null;
      if (!ended) {
        groups.take(block);
      }
    }
    return !ended;
  }

  /** The beginnings and ends of all windows, as one ascending sequence. */
  private static final class Borders {
    private final TimeWindows starts;
    private final TimeWindows ends;
    private long startMs;
    private long endMs;
    private long firstMs = Long.MIN_VALUE;
    private long lastMs;

    Borders(TimeWindows starts, TimeWindows ends) {
      this.starts = starts;
      this.ends = ends;
      nextStart();
      nextEnd();
    }

    private void nextStart() {
      startMs = starts.hasNext() ? starts.next().firstMs() : Long.MAX_VALUE;
    }

    private void nextEnd() {
      long last = ends.hasNext() ? ends.next().lastMs() : Long.MAX_VALUE;
      endMs = last == Long.MAX_VALUE ? last : last + 1;
    }

    long firstMs() {
      return firstMs;
    }

    boolean before(long timeMs) {
      return timeMs <= lastMs;
    }

    /** Moves to the pane that holds {@code timeMs}. */
    void moveTo(long timeMs) {
      while (Math.min(startMs, endMs) <= timeMs && Math.min(startMs, endMs) != Long.MAX_VALUE) {
        firstMs = Math.min(startMs, endMs);
        if (startMs == firstMs) {
          nextStart();
        }
        if (endMs == firstMs) {
          nextEnd();
        }
      }
      long next = Math.min(startMs, endMs);
      lastMs = next == Long.MAX_VALUE ? next : next - 1;
    }
  }
}
