package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;

/**
 * Computes an aggregate over time in each of several periods, and joins the results like those of
 * several series.
 */
public final class SeparatePeriods implements Accumulator {
  private final Shared shared;

  /** By the position of the period. */
  private final NavigableMap<Integer, Accumulator> open = new TreeMap<>();

  private final Accumulator joined;

  /** Creates an aggregation that has seen no row. */
  @FunctionalInterface
  public interface Factory {
    Aggregation create() throws StatusException;
  }

  /** The accumulators of an aggregation share their adjacent points, so each period has its own. */
  private record Shared(
      TimeSet periods, Factory factory, Aggregation total, Map<Integer, Aggregation> byPeriod) {
    Accumulator accumulator(int period) throws StatusException {
      if (!byPeriod.containsKey(period)) {
        byPeriod.put(period, factory.create());
      }
      return byPeriod.get(period).accumulators().get();
    }
  }

  private SeparatePeriods(Shared shared) {
    this.shared = shared;
    this.joined = shared.total().accumulators().get();
  }

  /** Returns an aggregation of one argument, all of whose rows are in the periods. */
  public static Aggregation of(TimeSet periods, Factory factory) throws StatusException {
    Aggregation total = factory.create();
    if (periods.equals(TimeSet.of(TimeRange.ALL))) {
      return total;
    }
    var shared = new Shared(periods, factory, total, new HashMap<>());
    return new Aggregation(
        total.type(),
        () -> new SeparatePeriods(shared),
        /* ofNeighbours= */ true,
        total.reach(),
        Optional.empty());
  }

  private Accumulator in(int period) throws StatusException {
    if (!open.containsKey(period)) {
      open.put(period, shared.accumulator(period));
    }
    return open.get(period);
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    int start = from;
    while (start < to) {
      int period = shared.periods().firstEndingAtOrAfter(times.getLong(start));
      long last = shared.periods().ranges().get(period).last();
      // An accumulator looks at the row that follows its own, which must not be of another period.
      int limit = Math.min(to + 1, times.getPositionCount());
      int end = start + 1;
      while (end < limit && times.getLong(end) <= last) {
        end++;
      }
      in(period)
          .add(
              times.getRegion(0, end),
              new Column[] {arguments[0].getRegion(0, end)},
              start,
              Math.min(end, to));
      start = end;
    }
  }

  @Override
  public void merge(Accumulator other) throws StatusException {
    for (Map.Entry<Integer, Accumulator> later : ((SeparatePeriods) other).open.entrySet()) {
      in(later.getKey()).merge(later.getValue());
    }
  }

  @Override
  public void join(Accumulator other) throws StatusException {
    joined.join(((SeparatePeriods) other).total());
  }

  @Override
  public void bound(TimeRange window, boolean endIncluded) throws StatusException {
    for (TimeRange part : shared.periods().intersect(window).ranges()) {
      in(shared.periods().firstEndingAtOrAfter(part.first())).bound(part, endIncluded);
    }
  }

  @Override
  public void write(ColumnBuilder results) throws StatusException {
    total().write(results);
  }

  private Accumulator total() throws StatusException {
    Accumulator total = shared.total().accumulators().get();
    total.join(joined);
    for (Accumulator period : open.values()) {
      total.join(period);
    }
    return total;
  }
}
