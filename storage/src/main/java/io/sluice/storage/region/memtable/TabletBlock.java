package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** The rows of one large write, which stay in the arrays that they were decoded into. */
final class TabletBlock extends RowBlock {
  private final long[] times;
  private final Object[] values;
  private final int rows;
  private final long index;
  private final long arrayBytes;

  TabletBlock(
      DeviceRows device,
      ColumnSet columns,
      RowBlock[] previous,
      List<WrittenPoints> write,
      long index) {
    super(device, columns, previous);
    this.times = write.get(0).run().times();
    this.rows = write.get(0).run().count();
    this.index = index;
    this.values = new Object[write.size()];
    long bytes = (long) Long.BYTES * times.length;
    for (int column = 0; column < values.length; column++) {
      values[column] = write.get(column).run().values();
      bytes += write.get(column).run().valueBytes();
    }
    this.arrayBytes = bytes;
  }

  @Override
  long heapBytes() {
    return super.heapBytes() + arrayBytes;
  }

  @Override
  boolean tryAppend(List<WrittenPoints> write, long index) {
    return false;
  }

  @Override
  int rows() {
    return rows;
  }

  @Override
  long time(int row) {
    return times[row];
  }

  @Override
  int rowsUpTo(long upToIndex) {
    return index <= upToIndex ? rows : 0;
  }

  @Override
  PointBatch read(int column, int fromRow, int toRow) {
    TSDataType type = columns.spec(column).type();
    if (fromRow == 0) {
      return new PointBatch(type, times, values[column], toRow);
    }
    int count = toRow - fromRow;
    Object part = PointBatch.newValues(type, count);
    System.arraycopy(values[column], fromRow, part, 0, count);
    return new PointBatch(type, Arrays.copyOfRange(times, fromRow, toRow), part, count);
  }
}
