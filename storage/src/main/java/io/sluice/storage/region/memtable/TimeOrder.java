package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.apache.tsfile.enums.TSDataType;

/**
 * Sorts points by time, where the later written of equal times wins. An instance remembers the
 * times of the last column, so that the columns of the same tablets share one array and one sort.
 * Not thread-safe.
 */
public final class TimeOrder {
  private List<PointBatch> lastParts = List.of();
  private long[] times;
  private int count;

  /** The positions of the points that remain, in time order; null if all are in order. */
  private int[] order;

  /** Joins points that are in the order of their writes, and sorts them by time. */
  public static PointBatch sorted(PointBatch... parts) {
    return new TimeOrder().joined(List.of(parts));
  }

  /** Joins points that are in the order of their writes, and sorts them if necessary. */
  PointBatch joined(List<PointBatch> parts) {
    if (!haveLastTimes(parts)) {
      sortTimes(parts);
    }
    TSDataType type = parts.get(0).type();
    Object values = concatenated(parts, type, PointBatch::values);
    return new PointBatch(
        type, times, order == null ? values : Columns.gather(type, values, order), count);
  }

  private boolean haveLastTimes(List<PointBatch> parts) {
    boolean same = parts.size() == lastParts.size();
    for (int i = 0; same && i < parts.size(); i++) {
      same =
          parts.get(i).times() == lastParts.get(i).times()
              && parts.get(i).count() == lastParts.get(i).count();
    }
    return same;
  }

  private void sortTimes(List<PointBatch> parts) {
    lastParts = parts;
    long[] all = (long[]) concatenated(parts, TSDataType.INT64, PointBatch::times);
    int total = total(parts);
    order = PointRun.strictlyAscending(all, total) ? null : lastOfEach(all, total);
    times = order == null ? all : (long[]) Columns.gather(TSDataType.INT64, all, order);
    count = order == null ? total : order.length;
  }

  private static int total(List<PointBatch> parts) {
    int total = 0;
    for (PointBatch part : parts) {
      total = Math.addExact(total, part.count());
    }
    return total;
  }

  private static Object concatenated(
      List<PointBatch> parts, TSDataType type, Function<PointBatch, Object> array) {
    if (parts.size() == 1) {
      return array.apply(parts.get(0));
    }
    Object all = PointBatch.newValues(type, total(parts));
    int at = 0;
    for (PointBatch part : parts) {
      System.arraycopy(array.apply(part), 0, all, at, part.count());
      at += part.count();
    }
    return all;
  }

  /**
   * Positions of {@code times[0..count)} in ascending time order, of equal times only the last
   * position. A bottom-up merge sort over positions: stable, and it starts from runs already in
   * order.
   */
  static int[] lastOfEach(long[] times, int count) {
    int[] order = new int[count];
    int[] ends = new int[count + 1];
    int runs = 0;
    for (int i = 0; i < count; i++) {
      order[i] = i;
      if (i + 1 == count || times[i + 1] < times[i]) {
        ends[runs++] = i + 1;
      }
    }
    int[] merged = new int[count];
    while (runs > 1) {
      int kept = 0;
      int from = 0;
      for (int run = 0; run < runs; run += 2) {
        int middle = ends[run];
        int to = run + 1 < runs ? ends[run + 1] : middle;
        merge(times, order, merged, from, middle, to);
        ends[kept++] = to;
        from = to;
      }
      runs = kept;
      int[] swap = order;
      order = merged;
      merged = swap;
    }
    return withoutRepeats(times, order);
  }

  private static void merge(
      long[] times, int[] source, int[] target, int from, int middle, int to) {
    int left = from;
    int right = middle;
    for (int at = from; at < to; at++) {
      boolean takeLeft =
          left < middle && (right >= to || times[source[left]] <= times[source[right]]);
      target[at] = takeLeft ? source[left++] : source[right++];
    }
  }

  private static int[] withoutRepeats(long[] times, int[] order) {
    int kept = 0;
    for (int i = 0; i < order.length; i++) {
      if (i + 1 == order.length || times[order[i + 1]] != times[order[i]]) {
        order[kept++] = order[i];
      }
    }
    return kept == order.length ? order : Arrays.copyOf(order, kept);
  }
}
