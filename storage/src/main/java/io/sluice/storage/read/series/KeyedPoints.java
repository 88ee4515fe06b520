package io.sluice.storage.read.series;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import org.apache.tsfile.utils.Binary;

/**
 * Points {@code [from, to)} of two parallel arrays, by strictly ascending key of a {@link
 * TimeOrder}. The arrays are shared: nobody writes to them.
 *
 * @param values an array as {@link io.sluice.storage.point.PointBatch} has them
 */
public record KeyedPoints(long[] keys, Object values, int from, int to) {
  public int count() {
    return to - from;
  }

  public boolean empty() {
    return from == to;
  }

  public long firstKey() {
    return keys[from];
  }

  public long lastKey() {
    return keys[to - 1];
  }

  /** The first position at or behind {@code from} whose key is not below {@code key}. */
  public int position(long key) {
    if (keys[to - 1] < key) {
      return to;
    }
    int found = Arrays.binarySearch(keys, from, to, key);
    return found >= 0 ? found : -found - 1;
  }

  /** The same arrays from another position on. */
  public KeyedPoints startingAt(int position) {
    return new KeyedPoints(keys, values, position, to);
  }

  public KeyedPoints upTo(int position) {
    return new KeyedPoints(keys, values, from, position);
  }

  /** Returns the heap of the texts and blobs among the values. */
  public long textBytes() {
    long bytes = 0;
    if (values instanceof Binary[] texts) {
      for (int i = from; i < to; i++) {
        bytes += PointBatch.heapBytes(texts[i]);
      }
    }
    return bytes;
  }

  /** Returns the first points up to the one whose text exceeds a total size. */
  public KeyedPoints withinTextBytes(long bytesMax) {
    if (!(values instanceof Binary[] texts)) {
      return this;
    }
    int end = from;
    for (long bytes = 0; end < to && bytes <= bytesMax; end++) {
      bytes += PointBatch.heapBytes(texts[end]);
    }
    return upTo(end);
  }
}
