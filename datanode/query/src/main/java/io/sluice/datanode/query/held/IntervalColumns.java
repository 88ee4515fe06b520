package io.sluice.datanode.query.held;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.CounterReadings;
import io.sluice.datanode.query.aggregate.IntervalColumn;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Nulls;
import io.sluice.datanode.query.expression.Order;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.DoubleColumn;
import org.apache.tsfile.read.common.block.column.LongColumn;

/**
 * Computes the columns for the aggregates of one argument from {@link HeldRows}. Each is computed
 * once for a block, however many aggregates use it. Not thread-safe.
 */
public final class IntervalColumns {
  private final Argument argument;
  private final HeldCounter counter;
  private final Map<IntervalColumn, Column> computed = new EnumMap<>(IntervalColumn.class);

  private TsBlock block;
  private Column values;
  private Column ticks;
  private Column condition;

  /** The rows that do not count. */
  private boolean[] excluded;

  private Optional<boolean[]> nulls;

  /**
   * The expressions of some aggregates.
   *
   * @param other see {@link IntervalColumn#OTHER_VALUE}
   * @param condition null for none
   * @param hasPoint whether the series has a point; null unless the argument is a series
   */
  public record Argument(
      ColumnExpression value,
      ColumnExpression other,
      ColumnExpression condition,
      ColumnExpression hasPoint) {}

  public IntervalColumns(Argument argument, HeldCounter counter) {
    this.argument = argument;
    this.counter = counter;
  }

  public ColumnExpression column(IntervalColumn column) {
    return new ColumnExpression() {
      @Override
      public TSDataType type() {
        return column.type(
            (column == IntervalColumn.OTHER_VALUE ? argument.other() : argument.value()).type());
      }

      @Override
      public Column evaluate(TsBlock rows) throws StatusException {
        take(rows);
        return get(column);
      }
    };
  }

  private void take(TsBlock rows) throws StatusException {
    if (rows.equals(block)) {
      return;
    }
    block = rows;
    computed.clear();
    values = argument.value().evaluate(rows);
    ticks = HeldRows.TICKS.evaluate(rows);
    condition = argument.condition() == null ? null : argument.condition().evaluate(rows);
    excluded = Nulls.ofAny(rows.getPositionCount(), values);
    long[] lengths = ticks.getLongs();
    for (int row = 0; row < excluded.length; row++) {
      excluded[row] |= lengths[row] == 0 || !isTrue(row);
    }
    nulls = Nulls.orNone(excluded);
  }

  private boolean isTrue(int row) {
    return condition == null || (!condition.isNull(row) && condition.getBoolean(row));
  }

  private Column get(IntervalColumn column) throws StatusException {
    if (!computed.containsKey(column)) {
      computed.put(column, compute(column));
    }
    return computed.get(column);
  }

  private Column compute(IntervalColumn column) throws StatusException {
    return switch (column) {
      case VALUE -> countedValues();
      case FIRST, LAST, LEAST, GREATEST -> get(IntervalColumn.VALUE);
      case OTHER_VALUE -> argument.other().evaluate(block);
      case FIRST_TIME -> longs(nulls, block::getTimeByIndex);
      case LAST_TIME -> longs(nulls, row -> block.getTimeByIndex(row) + ticks.getLong(row) - 1);
      case AREA -> areas();
      case TICKS -> new LongColumn(excluded.length, nulls, ticks.getLongs());
      case INCREASE -> steps();
      case KNOWN -> longs(Optional.empty(), row -> isKnown(row) ? ticks.getLong(row) : 0);
      case LENGTH -> ticks;
      case POINTS -> {
        Column hasPoint = argument.hasPoint().evaluate(block);
        yield longs(Optional.empty(), row -> hasPoint.getBoolean(row) && isTrue(row) ? 1 : 0);
      }
    };
  }

  private boolean isKnown(int row) {
    return !values.isNull(row) && (condition == null || !condition.isNull(row));
  }

  private Column countedValues() {
    if (nulls.isEmpty()) {
      return values;
    }
    int[] positions = new int[excluded.length];
    Arrays.setAll(positions, row -> excluded[row] ? PickedValues.NONE : row);
    return PickedValues.of(argument.value().type(), values, positions, positions.length);
  }

  private Column longs(Optional<boolean[]> missing, IntToLongFunction value) {
    long[] results = new long[excluded.length];
    Arrays.setAll(results, value);
    return new LongColumn(results.length, missing, results);
  }

  private Column areas() {
    double[] areas = new double[excluded.length];
    for (int row = 0; row < areas.length; row++) {
      if (!excluded[row]) {
        areas[row] = Order.number(values, row) * (double) ticks.getLong(row);
      }
    }
    return new DoubleColumn(areas.length, nulls, areas);
  }

  private Column steps() throws StatusException {
    double[] steps = new double[excluded.length];
    boolean[] missing = excluded.clone();
    for (int row = 0; row < steps.length; row++) {
      if (!CounterReadings.isReading(values, row)) {
        missing[row] = true;
      } else if (excluded[row]) {
        counter.reject(CounterReadings.valueOf(values, row), block.getTimeByIndex(row));
      } else {
        int next = row + 1;
        steps[row] =
            counter.stepTo(
                CounterReadings.valueOf(values, row),
                block.getTimeByIndex(row),
                value -> otherFrom(next, value));
      }
    }
    return new DoubleColumn(steps.length, Nulls.orNone(missing), steps);
  }

  /** Returns the first accepted reading from a row on that differs from a value. */
  private OptionalLong otherFrom(int first, long value) {
    return IntStream.range(first, excluded.length)
        .filter(row -> !excluded[row] && CounterReadings.isReading(values, row))
        .mapToLong(row -> CounterReadings.valueOf(values, row))
        .filter(other -> !counter.isSame(value, other))
        .findFirst();
  }
}
