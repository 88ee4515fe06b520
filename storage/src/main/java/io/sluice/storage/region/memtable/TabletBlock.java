package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import java.util.List;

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

  /** All rows have one index, so a reader always asks for all of them. */
  @Override
  PointBatch read(int column, int fromRow, int toRow) {
    return new PointBatch(columns.spec(column).type(), times, values[column], rows);
  }
}
