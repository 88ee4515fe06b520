package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Dates;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * FILL(LINEAR): interpolates missing numbers between the values before and after them. Blocks wait
 * until the next value of each of their columns is known.
 */
public final class LinearFilled extends RowsOver {
  private final List<TSDataType> types;

  private final Deque<TsBlock> waiting = new ArrayDeque<>();

  /** The last value of each column before the first waiting block. */
  private final Point[] before;

  private final EarlierValues earlier;
  private final boolean descending;

  /** In descending order, the values that follow the last block. */
  private final Map<Integer, Point> afterLast = new HashMap<>();

  private boolean begun;
  private boolean ended;

  /**
   * @param value of one position
   */
  private record Point(long timeMs, Column value) {}

  public LinearFilled(
      RowBlocks rows, List<TSDataType> types, EarlierValues earlier, boolean descending) {
    super(rows);
    this.earlier = earlier;
    this.descending = descending;
    this.types = types;
    this.before = new Point[types.size()];
  }

  @Override
  public TsBlock next() throws StatusException {
    while (!ended && !known()) {
      TsBlock block = rows.next();
      ended = block == null;
      if (!ended) {
        memory.add(BlockSizes.of(block));
        waiting.add(block);
      }
      if (!descending && !begun && !ended) {
        beforeRange(block, 0).forEach((column, point) -> before[column] = point);
      } else if (descending && ended && !waiting.isEmpty()) {
        afterLast.putAll(beforeRange(waiting.getLast(), waiting.getLast().getPositionCount() - 1));
      }
      begun = true;
    }
    if (waiting.isEmpty()) {
      return null;
    }
    long bytes = BlockSizes.of(waiting.peek());
    memory.resize(bytes);
    TsBlock filled = fill(waiting.peek());
    waiting.remove();
    memory.release(bytes);
    return filled;
  }

  /** Returns the values before the time range, for the columns that the earliest row lacks. */
  private Map<Integer, Point> beforeRange(TsBlock block, int row) throws StatusException {
    Map<Integer, Point> points = new HashMap<>();
    earlier
        .beforeRange(
            EarlierValues.nullIn(block, row).stream()
                .filter(column -> interpolates(types.get(column)))
                .toList())
        .forEach((column, value) -> points.put(column, new Point(value.time(), value.value())));
    return points;
  }

  /** Whether all values needed to fill the first waiting block are known. */
  private boolean known() {
    if (waiting.isEmpty()) {
      return false;
    }
    TsBlock first = waiting.peek();
    for (int i = 0; i < types.size(); i++) {
      boolean open =
          interpolates(types.get(i)) && first.getColumn(i).isNull(first.getPositionCount() - 1);
      if (open && after(i) == null) {
        return false;
      }
    }
    return true;
  }

  private static boolean interpolates(TSDataType type) {
    return Order.numeric(type) || type == TSDataType.TIMESTAMP || type == TSDataType.DATE;
  }

  /** The first value of a column behind the first waiting block; null when none is read yet. */
  private Point after(int column) {
    boolean first = true;
    for (TsBlock block : waiting) {
      Point point = first ? null : point(block, column, 0);
      if (point != null) {
        return point;
      }
      first = false;
    }
    return afterLast.get(column);
  }

  private static Point point(TsBlock block, int column, int fromRow) {
    Column values = block.getColumn(column);
    for (int row = fromRow; row < block.getPositionCount(); row++) {
      if (!values.isNull(row)) {
        return new Point(block.getTimeByIndex(row), values.getRegionCopy(row, 1));
      }
    }
    return null;
  }

  private TsBlock fill(TsBlock block) {
    Column[] columns = block.getValueColumns().clone();
    for (int i = 0; i < columns.length; i++) {
      if (interpolates(types.get(i))) {
        columns[i] = fill(block, i);
      }
    }
    return new TsBlock(block.getPositionCount(), block.getTimeColumn(), columns);
  }

  private Column fill(TsBlock block, int index) {
    Column values = block.getColumn(index);
    int rows = block.getPositionCount();
    ColumnBuilder filled = Builders.column(rows, types.get(index));
    Point next = null;
    boolean looked = false;
    for (int row = 0; row < rows; row++) {
      long timeMs = block.getTimeByIndex(row);
      if (!values.isNull(row)) {
        filled.write(values, row);
        if (row == rows - 1 || values.isNull(row + 1)) {
          before[index] = point(block, index, row);
        }
        looked = false;
        continue;
      }
      if (!looked) {
        next = point(block, index, row);
        next = next == null ? after(index) : next;
        looked = true;
      }
      if (before[index] == null || next == null) {
        filled.appendNull();
      } else {
        write(before[index], next, timeMs, types.get(index), filled);
      }
    }
    return filled.build();
  }

  private static double between(Point a, Point b, long timeMs) {
    double part = Order.difference(timeMs, a.timeMs()) / Order.difference(b.timeMs(), a.timeMs());
    return a.value().getDouble(0) + (b.value().getDouble(0) - a.value().getDouble(0)) * part;
  }

  /** Interpolates exactly, and truncates the result toward zero. */
  private static long between(Point a, Point b, long timeMs, ToLongFunction<Column> value) {
    BigInteger weightOfA = BigInteger.valueOf(b.timeMs()).subtract(BigInteger.valueOf(timeMs));
    BigInteger weightOfB = BigInteger.valueOf(timeMs).subtract(BigInteger.valueOf(a.timeMs()));
    return weightOfA
        .multiply(BigInteger.valueOf(value.applyAsLong(a.value())))
        .add(weightOfB.multiply(BigInteger.valueOf(value.applyAsLong(b.value()))))
        .divide(weightOfA.add(weightOfB))
        .longValue();
  }

  private static void write(Point a, Point b, long timeMs, TSDataType type, ColumnBuilder column) {
    switch (type) {
      case INT32 -> column.writeInt((int) between(a, b, timeMs, value -> value.getInt(0)));
      case INT64, TIMESTAMP -> column.writeLong(between(a, b, timeMs, value -> value.getLong(0)));
      case DATE -> {
        long day = between(a, b, timeMs, value -> Dates.toDate(value.getInt(0)).toEpochDay());
        column.writeInt(Dates.toValue(LocalDate.ofEpochDay(day)));
      }
      case FLOAT -> column.writeFloat((float) between(a, b, timeMs));
      default -> column.writeDouble(between(a, b, timeMs));
    }
  }

  @Override
  public void close() {
    waiting.clear();

    super.close();
  }
}
