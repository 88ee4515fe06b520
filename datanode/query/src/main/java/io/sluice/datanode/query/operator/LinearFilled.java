package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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
  private final QueryMemory.Kept memory;
  private final Deque<TsBlock> waiting = new ArrayDeque<>();

  /** The last value of each column before the first waiting block. */
  private final Point[] before;

  private boolean ended;

  private record Point(long timeMs, double value) {}

  /**
   * @param memory for the blocks that wait; closed with the rows
   */
  public LinearFilled(RowBlocks rows, List<TSDataType> types, QueryMemory.Kept memory) {
    super(rows);
    this.types = types;
    this.memory = memory;
    this.before = new Point[types.size()];
  }

  @Override
  public TsBlock next() throws StatusException {
    while (!ended && !known()) {
      TsBlock block = rows.next();
      ended = block == null;
      if (!ended) {
        memory.add(block.getRetainedSizeInBytes());
        waiting.add(block);
      }
    }
    if (waiting.isEmpty()) {
      return null;
    }
    TsBlock filled = fill(waiting.peek());
    waiting.remove();
    if (waiting.isEmpty()) {
      memory.clear();
    }
    return filled;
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
    return Order.numeric(type) || type == TSDataType.TIMESTAMP;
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
    return null;
  }

  private static Point point(TsBlock block, int column, int fromRow) {
    Column values = block.getColumn(column);
    for (int row = fromRow; row < block.getPositionCount(); row++) {
      if (!values.isNull(row)) {
        return new Point(block.getTimeByIndex(row), values.getDouble(row));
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
        before[index] = new Point(timeMs, values.getDouble(row));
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
        write(between(before[index], next, timeMs), types.get(index), filled);
      }
    }
    return filled.build();
  }

  private static double between(Point a, Point b, long timeMs) {
    double part = ((double) timeMs - a.timeMs()) / ((double) b.timeMs() - a.timeMs());
    return a.value() + (b.value() - a.value()) * part;
  }

  private static void write(double value, TSDataType type, ColumnBuilder column) {
    switch (type) {
      case INT32 -> column.writeInt((int) value);
      case INT64, TIMESTAMP -> column.writeLong((long) value);
      case FLOAT -> column.writeFloat((float) value);
      default -> column.writeDouble(value);
    }
  }

  @Override
  public void close() {
    waiting.clear();
    memory.close();
    super.close();
  }
}
