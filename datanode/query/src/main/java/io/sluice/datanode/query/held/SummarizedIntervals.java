package io.sluice.datanode.query.held;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.query.aggregate.CounterReadings;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.aggregate.RangeCounter;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.NanAsNull;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.series.CounterRun;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.rollup.Bucket;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/**
 * Computes the columns for the aggregates of one series from its statistics. That is possible for
 * times in which the series has no NaN and no bad quality, and is not offline. Not thread-safe.
 */
public final class SummarizedIntervals {
  private final HeldValue state;
  private final HeldCounter counter;
  private final List<IntervalColumn> columns;
  private final LongUnaryOperator borders;
  private final TsBlockBuilder rows;

  /**
   * The statistics of one series, from which consecutive ranges are read. Each pane with points is
   * a row, and crosses no border.
   */
  public static final class Summaries {
    private final int panes;
    private final Map<Statistic, Column> columns;
    private final Column[] run;
    private int next;

    public Summaries(int panes, Map<Statistic, Column> columns) {
      this.panes = panes;
      this.run = Statistic.RUN.stream().map(columns::get).toArray(Column[]::new);
      this.columns = columns;
    }

    /** Returns the times in which a value may be NaN. Each consists of the points of a pane. */
    public TimeSet withNan() {
      Column sums = of(Statistic.SUM);
      return new TimeSet(
          IntStream.range(0, sums == null ? 0 : panes)
              .filter(pane -> NanAsNull.isNan(sums, pane))
              .mapToObj(
                  pane ->
                      new TimeRange(
                          of(Statistic.FIRST_MS).getLong(pane),
                          of(Statistic.LAST_MS).getLong(pane)))
              .toList());
    }

    /** Returns the next pane that has points in a range, or -1. */
    private int nextIn(TimeRange range) {
      Column firstTimes = of(Statistic.FIRST_MS);
      while (next < panes
          && (firstTimes.isNull(next) || firstTimes.getLong(next) < range.first())) {
        next++;
      }
      return next < panes && firstTimes.getLong(next) <= range.last() ? next++ : -1;
    }

    private Column of(Statistic statistic) {
      return columns.get(statistic);
    }

    private double number(Statistic statistic, int pane) {
      return of(statistic).isNull(pane) ? Double.NaN : of(statistic).getDouble(pane);
    }
  }

  /**
   * Prepares the intervals of one range.
   *
   * @param state the state before the range, which is advanced like the counter
   * @param borders see {@link HeldRows.Range}
   */
  public SummarizedIntervals(
      HeldValue state,
      HeldCounter counter,
      List<IntervalColumn> columns,
      TSDataType type,
      LongUnaryOperator borders) {
    this.state = state;
    this.counter = counter;
    this.columns = columns;
    this.borders = borders;
    this.rows = Builders.block(16, columns.stream().map(column -> column.type(type)).toList());
  }

  /** Returns the statistics from which some columns are computed. */
  public static Set<Statistic> statisticsFor(Collection<IntervalColumn> columns, TSDataType type) {
    Set<Statistic> all = EnumSet.of(Statistic.FIRST_MS, Statistic.LAST_MS, Statistic.LAST);
    if (Bucket.isFloating(type)) {
      // The sum shows a NaN, and the files and rollups of every release have it.
      all.add(Statistic.SUM);
    }
    for (IntervalColumn column : columns) {
      all.addAll(
          switch (column) {
            case FIRST -> List.of(Statistic.FIRST);
            case LEAST -> List.of(Statistic.LEAST);
            case GREATEST -> List.of(Statistic.GREATEST);
            case POINTS -> List.of(Statistic.COUNT);
            case AREA -> List.of(Statistic.AREA, Statistic.COVERED);
            case TICKS, KNOWN -> List.of(Statistic.COVERED);
            case INCREASE -> Statistic.RUN;
            case VALUE, OTHER_VALUE, LAST, FIRST_TIME, LAST_TIME, LENGTH -> List.<Statistic>of();
          });
    }
    return all;
  }

  /** Returns the intervals of a range, which is not empty and cuts no pane. Call this once. */
  public TsBlock of(TimeRange range, Summaries summaries) throws StatusException {
    long time = range.first();
    for (int pane = summaries.nextIn(range); pane >= 0; pane = summaries.nextIn(range)) {
      long first = summaries.of(Statistic.FIRST_MS).getLong(pane);
      if (time < first) {
        hold(time, first - 1);
      }
      time = summaries.of(Statistic.LAST_MS).getLong(pane);
      addPoints(first, time, summaries, pane);
      state.takeValue(time, summaries.of(Statistic.LAST), pane);
    }
    hold(time, range.last());
    state.detach();
    return rows.build();
  }

  /** Adds the time from the first point of a pane until just before its last one. */
  private void addPoints(long first, long last, Summaries summaries, int pane)
      throws StatusException {
    rows.getTimeColumnBuilder().writeLong(first);
    for (int i = 0; i < columns.size(); i++) {
      ColumnBuilder column = rows.getColumnBuilder(i);
      switch (columns.get(i)) {
        case FIRST -> column.write(summaries.of(Statistic.FIRST), pane);
        case LEAST -> column.write(summaries.of(Statistic.LEAST), pane);
        case GREATEST -> column.write(summaries.of(Statistic.GREATEST), pane);
        case POINTS -> column.write(summaries.of(Statistic.COUNT), pane);
        case FIRST_TIME -> column.writeLong(first);
        case LENGTH -> column.writeLong(last - first);
        case AREA -> column.writeDouble(first == last ? 0 : summaries.number(Statistic.AREA, pane));
        case TICKS, KNOWN ->
            column.writeLong(Math.round(summaries.number(Statistic.COVERED, pane)));
        case INCREASE -> writeIncrease(summaries, pane, column);
        // The interval of the last point provides the last value and its time.
        case LAST, LAST_TIME, VALUE, OTHER_VALUE -> column.appendNull();
      }
    }
    rows.declarePosition();
  }

  private void writeIncrease(Summaries summaries, int pane, ColumnBuilder column)
      throws StatusException {
    Optional<CounterRun> run = CounterReadings.runOf(summaries.run, pane);
    if (run.isEmpty()) {
      column.appendNull();
    } else {
      column.writeDouble(
          counter.stepThrough(run.get(), summaries.of(Statistic.LAST_MS).getLong(pane)));
    }
  }

  /** Adds a range in which only the first timestamp can have a point. */
  private void hold(long first, long last) throws StatusException {
    for (long time = first; ; ) {
      boolean known = state.isKnownAt(time);
      long end = Math.min(last, borders.applyAsLong(time));
      end = known ? Math.min(end, state.knownUntil()) : end;
      rows.getTimeColumnBuilder().writeLong(time);
      for (int i = 0; i < columns.size(); i++) {
        if (known) {
          writeKnown(columns.get(i), time, end, rows.getColumnBuilder(i));
        } else {
          writeUnknown(columns.get(i), time, end, rows.getColumnBuilder(i));
        }
      }
      rows.declarePosition();
      if (end == last) {
        return;
      }
      time = end + 1;
    }
  }

  private void writeKnown(IntervalColumn wanted, long first, long last, ColumnBuilder column)
      throws StatusException {
    long ticks = Lengths.between(first, last);
    switch (wanted) {
      case VALUE, OTHER_VALUE, FIRST, LAST, LEAST, GREATEST ->
          column.write(state.column(), state.row());
      case FIRST_TIME -> column.writeLong(first);
      case LAST_TIME -> column.writeLong(last);
      case TICKS, KNOWN, LENGTH -> column.writeLong(ticks);
      case POINTS -> column.writeLong(0);
      case AREA -> column.writeDouble(number() * (double) ticks);
      case INCREASE -> {
        if (Double.isFinite(number())) {
          long value = CounterReadings.valueOf(state.column(), state.row());
          column.writeDouble(counter.stepTo(value, first, RangeCounter.NONE_AHEAD));
        } else {
          column.appendNull();
        }
      }
    }
  }

  private double number() {
    return Order.number(state.column(), state.row());
  }

  private static void writeUnknown(
      IntervalColumn wanted, long first, long last, ColumnBuilder column) {
    switch (wanted) {
      case LENGTH -> column.writeLong(Lengths.between(first, last));
      case KNOWN, POINTS -> column.writeLong(0);
      default -> column.appendNull();
    }
  }
}
