package io.sluice.storage.read;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.util.Arrays;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/** Collects the points of one series from the blocks of a scan. Not thread-safe. */
final class ScannedPoints {
  private static final int POINT_BYTES = 16;

  /** The heap for a text or blob, without its content. */
  private static final int TEXT_BYTES = 32;

  private final SeriesSpec spec;
  private long[] times = new long[0];
  private Object values;
  private int count;

  ScannedPoints(SeriesSpec spec) {
    this.spec = spec;
    this.values = PointBatch.newValues(spec.type(), 0);
  }

  /** Adds the points of a column, and returns the approximate heap that they take. */
  long add(TsBlock block, int column) {
    Column from = block.getColumn(column);
    long bytes = 0;
    for (int row = 0; row < block.getPositionCount(); row++) {
      if (from.isNull(row)) {
        continue;
      }
      append(block.getTimeByIndex(row), from, row);
      bytes += POINT_BYTES;
      if (values instanceof Binary[] texts) {
        bytes += TEXT_BYTES + texts[count - 1].getLength();
      }
    }
    return bytes;
  }

  SealedFileWriter.Column column() {
    return new SealedFileWriter.Column(spec, new PointBatch(spec.type(), times, values, count));
  }

  private void append(long time, Column from, int row) {
    if (count == times.length) {
      times = Arrays.copyOf(times, count + count / 2 + 8);
      Object larger = PointBatch.newValues(spec.type(), times.length);
      System.arraycopy(values, 0, larger, 0, count);
      values = larger;
    }
    if (values instanceof double[] doubles) {
      doubles[count] = from.getDouble(row);
    } else if (values instanceof float[] floats) {
      floats[count] = from.getFloat(row);
    } else if (values instanceof long[] longs) {
      longs[count] = from.getLong(row);
    } else if (values instanceof int[] ints) {
      ints[count] = from.getInt(row);
    } else if (values instanceof boolean[] booleans) {
      booleans[count] = from.getBoolean(row);
    } else {
      ((Binary[]) values)[count] = from.getBinary(row);
    }
    times[count++] = time;
  }
}
