package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.NanAsNull;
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
import java.util.function.LongUnaryOperator;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Reads the series of some expressions as {@link HeldRows}. After all expressions have been
 * compiled, it can be opened for any number of ranges.
 */
final class HeldScan {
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
    return open(times, statesBefore(times.first()), time -> Long.MAX_VALUE);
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

  /** Returns the states of the inputs just before a time. */
  List<HeldValue> statesBefore(long time) throws StatusException {
    return states.before(time, inputs);
  }

  /** Returns the interval of one timestamp, given the states after it. They do not change. */
  RowBlocks instant(long time, List<HeldValue> after) {
    return intervals(NoRows.INSTANCE, new TimeRange(time, time), after, any -> Long.MAX_VALUE);
  }
}
