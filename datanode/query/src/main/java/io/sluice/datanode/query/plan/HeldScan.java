package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.NanAsNull;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.expression.SharedColumn;
import io.sluice.datanode.query.held.HeldRows;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Reads the series of some expressions as {@link HeldRows}. After all expressions have been
 * compiled, it can be opened for any number of ranges.
 */
final class HeldScan {
  /** Each step of a backward search reads this many times as much as the previous one. */
  private static final int SEARCH_GROWTH = 16;

  private final Scans scans;
  private final HeldStates states;
  private final ScanPlan plan;
  private final ExpressionCompiler compiler;
  private final TimeBorders borders;
  private final Map<SeriesKey, Integer> numbers = new HashMap<>();
  private final List<HeldStates.Input> inputs = new ArrayList<>();
  private final List<HeldRows.Input> places = new ArrayList<>();
  private final Map<Expression, ColumnExpression> conditions = new HashMap<>();

  /** Whether the points after the known time are needed. */
  private boolean countsPoints;

  HeldScan(Scans scans) {
    this.scans = scans;
    this.states = scans.heldStates();
    this.plan = scans.plan();
    this.borders = new TimeBorders(scans.timeBase());
    this.compiler = new ExpressionCompiler(this::column, scans.userCalls(), NanAsNull::of);
  }

  /** Compiles expressions that are evaluated only at the start of each interval. */
  ExpressionCompiler compiler() {
    return compiler;
  }

  /** Compiles an expression that must be constant within each interval. */
  ColumnExpression compile(Expression expression) throws StatusException {
    ColumnExpression compiled = compiler.compile(expression);
    borders.add(expression);
    return compiled;
  }

  /** Compiles a condition, which is then evaluated once for each block. Null stays null. */
  ColumnExpression condition(Expression where) throws StatusException {
    if (where != null && !conditions.containsKey(where)) {
      conditions.put(where, new SharedColumn(compiler.clause("WHERE", where)));
      borders.add(where);
    }
    return conditions.get(where);
  }

  /** Returns the column that marks the points of a compiled series. */
  ColumnExpression pointsOf(Expression.Series series) {
    countsPoints = true;
    return HeldRows.pointOf(numbers.get(scans.found(series).key()));
  }

  private ColumnExpression column(Expression expression) {
    if (!(expression instanceof Expression.Series one)) {
      return null;
    }
    SelectedSeries.Found found = scans.found(one);
    if (found == null) {
      return Constant.missing();
    }
    if (numbers.putIfAbsent(found.key(), inputs.size()) == null) {
      GapSeries.Of gaps = states.gaps().of(found);
      inputs.add(new HeldStates.Input(found, gaps));
      places.add(
          new HeldRows.Input(
              found.type(),
              plan.place(found),
              gaps.qualities().map(plan::place).toList(),
              gaps.online().stream().map(plan::place).toList()));
    }
    return HeldRows.valueOf(numbers.get(found.key()), found.type());
  }

  List<HeldStates.Input> inputs() {
    return inputs;
  }

  /** Returns the intervals of a range, which may be empty. */
  RowBlocks open(TimeRange times) throws StatusException {
    return open(times, states.before(times.first(), inputs), time -> Long.MAX_VALUE);
  }

  /** The same from given states, and with further borders. See {@link HeldRows.Range}. */
  RowBlocks open(TimeRange times, List<HeldValue> before, LongUnaryOperator windows)
      throws StatusException {
    if (times.empty()) {
      return NoRows.INSTANCE;
    }
    long horizon = before.stream().mapToLong(HeldValue::horizon).max().orElse(Long.MIN_VALUE);
    TimeRange read = countsPoints ? times : times.intersect(new TimeRange(Long.MIN_VALUE, horizon));
    RowBlocks points =
        scans.profile().measure("Scan points", plan.open(read, /* descending= */ false, 0));
    return scans.profile().measure("Hold values", intervals(points, times, before, windows));
  }

  private RowBlocks intervals(
      RowBlocks points, TimeRange times, List<HeldValue> before, LongUnaryOperator windows) {
    var range =
        new HeldRows.Range(
            times,
            times.last() == Long.MAX_VALUE ? states.hold().now() : Long.MAX_VALUE,
            time -> Math.min(borders.applyAsLong(time), windows.applyAsLong(time)));
    return new HeldRows(points, places, before, range);
  }

  /** Returns the end of a range that has about one block of points. */
  TimeRange lastSliceOf(TimeRange times) throws StatusException {
    long left = 4L * HeldRows.rowsPerBlock(inputs.size());
    long first = times.first();
    long bytes = 0;
    try (RowBlocks rows = plan.open(times, /* descending= */ true, left)) {
      for (TsBlock block = rows.next(); block != null; block = left > 0 ? rows.next() : null) {
        bytes += BlockSizes.of(block);
        left = bytes > ReadOptions.DEFAULT.blockBytesMax() ? 0 : left - block.getPositionCount();
        first = block.getTimeByIndex(block.getPositionCount() - 1);
      }
    }
    return left > 0 ? times : new TimeRange(first, times.last());
  }

  /**
   * Returns the last finite value that an expression had before a time, or NaN.
   *
   * @param before the states at that time, which do not change
   */
  double lastKnown(ColumnExpression value, long time, List<HeldValue> before)
      throws StatusException {
    if (time == Long.MIN_VALUE) {
      return Double.NaN;
    }
    var instant = new TimeRange(time - 1, time - 1);
    double last =
        lastNumber(value, intervals(NoRows.INSTANCE, instant, before, any -> Long.MAX_VALUE));
    OptionalLong point = latestPoint(before);
    long end = time;
    for (long span = 0; Double.isNaN(last) && point.isPresent(); ) {
      long start =
          point.getAsLong() < Long.MIN_VALUE + span ? Long.MIN_VALUE : point.getAsLong() - span;
      List<HeldValue> earlier = states.before(start, inputs);
      point = latestPoint(earlier);
      last = lastNumber(value, open(new TimeRange(start, end - 1), earlier, any -> Long.MAX_VALUE));
      end = start;
      span = (Math.min(span, Long.MAX_VALUE / SEARCH_GROWTH - 1) + 1) * SEARCH_GROWTH;
    }
    return last;
  }

  private static OptionalLong latestPoint(List<HeldValue> states) {
    return states.stream().flatMapToLong(state -> state.time().stream()).max();
  }

  private static double lastNumber(ColumnExpression value, RowBlocks rows) throws StatusException {
    double last = Double.NaN;
    try (rows) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        Column values = value.evaluate(block);
        for (int row = 0; row < block.getPositionCount(); row++) {
          last = isFinite(values, row) ? Order.number(values, row) : last;
        }
      }
    }
    return last;
  }

  /** Returns the first time of a range at which an expression has a finite value. */
  OptionalLong firstKnown(ColumnExpression value, TimeRange times) throws StatusException {
    try (RowBlocks rows = open(times)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        Column values = value.evaluate(block);
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (isFinite(values, row)) {
            return OptionalLong.of(block.getTimeByIndex(row));
          }
        }
      }
    }
    return OptionalLong.empty();
  }

  private static boolean isFinite(Column values, int row) {
    return !values.isNull(row) && Double.isFinite(Order.number(values, row));
  }
}
