package io.sluice.storage.region.memtable;

import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Points of one series as one write brought them, as in {@link io.sluice.storage.point.PointBatch}
 * but in the writer's order. Arrays are never written to again and may be shared between the
 * columns of a tablet.
 */
public record PointRun(TSDataType type, long[] times, Object values, int count) {
  /** Heap of a Binary object with its array header, without the text. */
  private static final int BINARY_OVERHEAD_BYTES = 48;

  /** The header of an array, and a reference to it. */
  private static final int ARRAY_OVERHEAD_BYTES = 24;

  /** Of its points; Long.MIN_VALUE without any. */
  long lastMs() {
    long last = Long.MIN_VALUE;
    for (int i = 0; i < count; i++) {
      last = Math.max(last, times[i]);
    }
    return last;
  }

  /** Heap of the array of values, which is as long as that of the times; texts are looked at. */
  long valueBytes() {
    long bytes = ARRAY_OVERHEAD_BYTES + (long) TabletDecoder.widthBytes(type) * times.length;
    if (values instanceof Binary[] texts) {
      for (int i = 0; i < count; i++) {
        bytes += textBytes(texts[i]);
      }
    }
    return bytes;
  }

  static long textBytes(Binary text) {
    return BINARY_OVERHEAD_BYTES + (long) text.getLength();
  }

  static boolean strictlyAscending(long[] times, int count) {
    for (int i = 1; i < count; i++) {
      if (times[i] <= times[i - 1]) {
        return false;
      }
    }
    return true;
  }
}
