package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Collects the rows of small writes in one array, so that a point takes eight bytes and no object.
 * A row consists of its log index, its time, and a cell for each column. The cell of a text is its
 * position in a second array.
 */
final class PackedBlock extends RowBlock {
  private static final int INDEX_CELL = 0;
  private static final int TIME_CELL = 1;
  private static final int FIRST_VALUE_CELL = 2;

  /** A block does not grow beyond this size, so that copying it stays cheap. */
  private static final int CELLS_MAX = 16_384;

  private static final long[] NO_CELLS = {};
  private static final Binary[] NO_TEXTS = {};

  // Full arrays are replaced by longer copies. Both are written before the number of rows.
  private volatile long[] cells = NO_CELLS;
  private volatile Binary[] texts = NO_TEXTS;
  private volatile int rows;

  private int textCount;
  private long textBytes;

  PackedBlock(
      DeviceRows device,
      ColumnSet columns,
      RowBlock[] previous,
      List<WrittenPoints> write,
      long index) {
    super(device, columns, previous);
    append(write, index);
  }

  @Override
  long heapBytes() {
    return super.heapBytes() + 8L * cells.length + 4L * texts.length + textBytes;
  }

  @Override
  boolean tryAppend(List<WrittenPoints> write, long index) {
    if ((long) (rows + write.get(0).run().count()) * width() > CELLS_MAX) {
      return false;
    }
    append(write, index);
    return true;
  }

  private int width() {
    return FIRST_VALUE_CELL + columns.size();
  }

  private void append(List<WrittenPoints> write, long index) {
    PointRun first = write.get(0).run();
    int width = width();
    int from = rows;
    int to = from + first.count();
    if (to * width > cells.length) {
      int capacity = Math.min(from + from / 2, CELLS_MAX / width);
      cells = Arrays.copyOf(cells, Math.max(to, capacity) * width);
    }
    long[] target = cells;
    for (int row = 0, at = from * width; row < first.count(); row++, at += width) {
      target[at + INDEX_CELL] = index;
      target[at + TIME_CELL] = first.times()[row];
      for (int column = 0; column < write.size(); column++) {
        target[at + FIRST_VALUE_CELL + column] = cell(write.get(column).run(), row);
      }
    }
    rows = to;
  }

  private long cell(PointRun run, int row) {
    Object values = run.values();
    return switch (run.type()) {
      case BOOLEAN -> ((boolean[]) values)[row] ? 1 : 0;
      case INT32, DATE -> ((int[]) values)[row];
      case INT64, TIMESTAMP -> ((long[]) values)[row];
      case FLOAT -> Float.floatToRawIntBits(((float[]) values)[row]);
      case DOUBLE -> Double.doubleToRawLongBits(((double[]) values)[row]);
      default -> addText(((Binary[]) values)[row]);
    };
  }

  private int addText(Binary text) {
    if (textCount == texts.length) {
      texts = Arrays.copyOf(texts, 2 * textCount + 2);
    }
    Binary[] target = texts;
    target[textCount] = text;
    textBytes += PointRun.textBytes(text);
    return textCount++;
  }

  @Override
  int rows() {
    return rows;
  }

  @Override
  long time(int row) {
    return cells[row * width() + TIME_CELL];
  }

  @Override
  int rowsUpTo(long index) {
    int high = rows;
    long[] source = cells;
    int low = 0;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (source[middle * width() + INDEX_CELL] <= index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  @Override
  PointBatch read(int column, int fromRow, int toRow) {
    TSDataType type = columns.spec(column).type();
    long[] source = cells;
    int width = width();
    long[] times = new long[toRow - fromRow];
    Object values = PointBatch.newValues(type, times.length);
    for (int i = 0, at = fromRow * width; i < times.length; i++, at += width) {
      times[i] = source[at + TIME_CELL];
      long cell = source[at + FIRST_VALUE_CELL + column];
      switch (type) {
        case BOOLEAN -> ((boolean[]) values)[i] = cell != 0;
        case INT32, DATE -> ((int[]) values)[i] = (int) cell;
        case INT64, TIMESTAMP -> ((long[]) values)[i] = cell;
        case FLOAT -> ((float[]) values)[i] = Float.intBitsToFloat((int) cell);
        case DOUBLE -> ((double[]) values)[i] = Double.longBitsToDouble(cell);
        default -> ((Binary[]) values)[i] = texts[(int) cell];
      }
    }
    return new PointBatch(type, times, values, times.length);
  }
}
