package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.util.Arrays;

/** Collects the distinct timestamps of several columns. Not thread-safe. */
final class AlignedRows {
  /** Ascending and distinct. */
  private long[] rows = new long[0];

  /** Timestamps that {@link #rows} lacks. They wait, so that a short column costs no copy of it. */
  private long[] pending = new long[0];

  private int pendingCount;

  void add(PointBatch points) {
    if (rows.length == 0) {
      rows = Arrays.copyOf(points.times(), points.count());
    } else if (!Arrays.equals(rows, 0, rows.length, points.times(), 0, points.count())) {
      addMissing(points);
    }
  }

  private void addMissing(PointBatch points) {
    if (pending.length < pendingCount + points.count()) {
      pending = Arrays.copyOf(pending, 2 * pendingCount + points.count());
    }
    int row = 0;
    for (int i = 0; i < points.count(); i++) {
      long time = points.times()[i];
      int found =
          row < rows.length && rows[row] == time
              ? row
              : Arrays.binarySearch(rows, row, rows.length, time);
      if (found < 0) {
        pending[pendingCount++] = time;
      }
      row = found < 0 ? -found - 1 : found + 1;
    }
    if (pendingCount > rows.length / 64) {
      merge();
    }
  }

  private void merge() {
    if (pendingCount == 0) {
      return;
    }
    Arrays.sort(pending, 0, pendingCount);
    long[] merged = new long[rows.length + pendingCount];
    int length = 0;
    int row = 0;
    int next = 0;
    while (row < rows.length || next < pendingCount) {
      long time =
          next == pendingCount || (row < rows.length && rows[row] < pending[next])
              ? rows[row++]
              : pending[next++];
      if (length == 0 || merged[length - 1] != time) {
        merged[length++] = time;
      }
    }
    rows = Arrays.copyOf(merged, length);
    pendingCount = 0;
  }

  /** Returns a timestamp up to which there are at most about {@code count} rows. */
  long endOfFirst(int count) {
    return rows.length > count ? rows[count - 1] : Long.MAX_VALUE;
  }

  /** Returns the timestamps up to {@code last}, in ascending order. */
  long[] upTo(long last) {
    merge();
    return Arrays.copyOf(rows, PageSlices.after(rows, rows.length, last));
  }
}
