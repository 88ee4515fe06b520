package io.sluice.storage.tsfile.read;

import io.sluice.storage.point.PointBatch;
import java.lang.reflect.Array;
import org.apache.tsfile.enums.TSDataType;

/**
 * The arrays that a page is decoded into. The next page of the same length overwrites them, so a
 * long scan allocates little and stays in the processor's cache. Not thread-safe.
 */
final class PageArrays {
  private static final long[] EMPTY = {};

  private byte[] bytes = {};
  private long[] times = EMPTY;
  private long[] scratch = EMPTY;
  private Object values = EMPTY;
  private TSDataType valueType = TSDataType.INT64;

  /** Returns an array of at least this length. */
  byte[] bytes(int length) {
    if (bytes.length < length) {
      bytes = new byte[length];
    }
    return bytes;
  }

  long[] times(int count) {
    if (times.length != count) {
      times = new long[count];
    }
    return times;
  }

  /** Returns an array for the digits or bits of values. */
  long[] scratch(int count) {
    if (scratch.length != count) {
      scratch = new long[count];
    }
    return scratch;
  }

  Object values(TSDataType type, int count) {
    if (type != valueType || Array.getLength(values) != count) {
      values = PointBatch.newValues(type, count);
      valueType = type;
    }
    return values;
  }
}
