package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.sql.statement.GroupBy;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The results of some consecutive windows, to which several sources contribute one after another.
 * Unlike {@link RowsByTime}, this needs no common scan, whose cost would grow with the square of
 * the number of series if each has its own timestamps. Not thread-safe.
 */
public final class WindowBatch {
  private static final int WINDOWS_MAX = 1_000;
  private static final int WINDOWS_MIN = 10;
  private static final int RESULTS_MAX = 500_000;

  private final List<TimeWindow> windows;

  /** The last time before each start and end of a window, in ascending order. */
  private final long[] borders;

  private final List<Integer> sources;
  private final List<TSDataType> types;
  private final int firstResult;

  /** By column and window, the results that still lack a source. */
  private final Map<Integer, Partial[]> partials = new HashMap<>();

  /** Null until the first result is complete. */
  private AggregatedRows answer;

  private record Partial(Accumulator accumulator, int sources) {}

  /** The aggregates of an answer, and the number of sources that contribute to each. */
  public record Columns(List<TSDataType> types, List<Integer> sources) {}

  private WindowBatch(List<TimeWindow> windows, Columns columns, boolean withEndTime) {
    this.windows = windows;
    this.sources = columns.sources();
    this.firstResult = withEndTime ? 1 : 0;
    this.borders =
        windows.stream()
            .flatMapToLong(one -> LongStream.of(one.firstMs() - 1, one.lastMs()))
            .sorted()
            .distinct()
            .toArray();
    this.types = new ArrayList<>(Collections.nCopies(firstResult, TSDataType.INT64));
    types.addAll(columns.types());
  }

  /** Returns the only batch of a query without GROUP BY. */
  public static Iterator<WindowBatch> whole(Columns columns) {
    var all = new TimeWindow(Long.MIN_VALUE, Long.MAX_VALUE, 0);
    return List.of(new WindowBatch(List.of(all), columns, /* withEndTime= */ false)).iterator();
  }

  /** Returns the batches of some windows. Their rows have the columns of {@link RowsByTime}. */
  public static Iterator<WindowBatch> of(
      GroupBy.Windows given, TimeBase timeBase, Columns columns) {
    var all = new TimeWindows(given, timeBase);
    int size =
        Math.max(WINDOWS_MIN, Math.min(WINDOWS_MAX, RESULTS_MAX / (1 + columns.types().size())));
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return all.hasNext();
      }

      @Override
      public WindowBatch next() {
        List<TimeWindow> some = new ArrayList<>();
        do {
          some.add(all.next());
        } while (all.hasNext() && some.size() < size);
        return new WindowBatch(some, columns, /* withEndTime= */ true);
      }
    };
  }

  public TimeRange times() {
    return new TimeRange(windows.get(0).firstMs(), windows.get(windows.size() - 1).lastMs());
  }

  /** Returns the last time before the next start or end of a window. */
  public long lastBeforeBorder(long time) {
    int found = Arrays.binarySearch(borders, time);
    int at = found >= 0 ? found : -found - 1;
    return at < borders.length ? borders[at] : Long.MAX_VALUE;
  }

  /** Begins a source, whose groups have one column for each target. */
  public Source source(Groups groups, List<Integer> targets) {
    return new Source(groups, targets);
  }

  private AggregatedRows answer() throws StatusException {
    if (answer == null) {
      answer = new AggregatedRows(types, windows.size(), Reservation.open());
    }
    return answer;
  }

  private void complete(int target, int window, Accumulator result) throws StatusException {
    Accumulator joined = result;
    if (sources.get(target) > 1) {
      if (!partials.containsKey(target)) {
        Reservation.current().add((long) windows.size() * Groups.ACCUMULATOR_BYTES);
      }
      Partial[] all = partials.computeIfAbsent(target, first -> new Partial[windows.size()]);
      int received = 1;
      if (all[window] != null) {
        joined = all[window].accumulator();
        joined.join(result);
        result.discard();
        received += all[window].sources();
      }
      all[window] = received < sources.get(target) ? new Partial(joined, received) : null;
      if (all[window] != null) {
        return;
      }
    }
    answer().write(firstResult + target, joined);
    joined.discard();
  }

  /** Returns a row for each window. All sources must be finished. */
  public TsBlock rows() throws StatusException {
    for (TimeWindow window : windows) {
      answer().addRow(window.labelMs());
      if (firstResult > 0) {
        answer().write(0, window.lastMs());
      }
    }
    return answer().build();
  }

  /** The rows between two borders. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Pane(long last, Accumulator[] group) {}

  /** Aggregates rows that arrive in ascending order of time. */
  public final class Source {
    private final Groups groups;
    private final List<Integer> targets;
    private final Deque<Pane> panes = new ArrayDeque<>();
    private final Reservation accumulators = Reservation.open();

    /** The first window that is not complete. */
    private int window;

    private Source(Groups groups, List<Integer> targets) {
      this.groups = groups;
      this.targets = targets;
    }

    /** Adds all rows, and closes them. */
    public void addAll(RowBlocks rows) throws StatusException {
      try (rows) {
        for (TsBlock block = rows.next(); block != null; block = rows.next()) {
          add(block);
        }
      }
    }

    public void add(TsBlock block) throws StatusException {
      groups.take(block);
      for (int from = 0, to = 0; from < block.getPositionCount(); from = to) {
        Pane pane = paneAt(block.getTimeByIndex(from));
        while (to < block.getPositionCount() && block.getTimeByIndex(to) <= pane.last()) {
          to++;
        }
        groups.add(pane.group(), from, to);
      }
      groups.releaseBlock();
    }

    private Pane paneAt(long time) throws StatusException {
      if (panes.isEmpty() || panes.peekLast().last() < time) {
        while (windows.get(window).lastMs() < time) {
          completeWindow();
        }
        accumulators.resize(groups.heapBytes(panes.size() + 1));
        panes.add(new Pane(lastBeforeBorder(time), groups.open()));
      }
      return panes.peekLast();
    }

    private void completeWindow() throws StatusException {
      Cancellation.check();
      while (!panes.isEmpty() && panes.peek().last() < windows.get(window).firstMs()) {
        Groups.discard(panes.remove().group());
      }
      Accumulator[] group = groups.open();
      for (int i = 0; i < group.length; i++) {
        for (Pane pane : panes) {
          group[i].merge(pane.group()[i]);
        }
        complete(targets.get(i), window, group[i]);
      }
      window++;
    }

    /** Completes the remaining windows. */
    public void finish() throws StatusException {
      while (window < windows.size()) {
        completeWindow();
      }
      panes.forEach(pane -> Groups.discard(pane.group()));
      panes.clear();
      accumulators.close();
    }
  }
}
