package io.sluice.storage.tsfile.write;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.utils.Binary;

/** Where pages end, and the values of one page as arrays that start at 0. */
final class PageSlices {
  private PageSlices() {}

  /** Returns the ends of the pages in the chunk that starts at {@code from}. */
  static List<Integer> ofChunk(
      int[] sizes, TextLimit limit, int from, int end, int pointsMax, SealOptions options) {
    List<Integer> pageEnds = new ArrayList<>();
    int at = from;
    long bytes = 0;
    boolean full = false;
    while (at < end && at - from + options.pagePointsMax() <= pointsMax && !full) {
      int pageEnd = end(sizes, limit, at, end, options);
      for (int i = at; sizes != null && i < pageEnd; i++) {
        bytes += sizes[i];
      }
      at = pageEnd;
      pageEnds.add(at);
      full = sizes != null && limit.endsChunk(sizes[at - 1], bytes, options.chunkBytesMax());
    }
    return pageEnds;
  }

  /**
   * The end (exclusive) of the page that starts at {@code from}: at least one point, at most what
   * the options allow, and not beyond {@code end}.
   *
   * @param sizes bytes of each point's text or blob, null for columns of fixed width
   */
  private static int end(int[] sizes, TextLimit limit, int from, int end, SealOptions options) {
    int to = Math.min(end, from + options.pagePointsMax());
    if (sizes == null) {
      return to;
    }
    long bytes = 0;
    for (int i = from; i < to; i++) {
      if (i > from && limit.endsPage(sizes[i - 1], sizes[i], bytes, options.pageBytesMax())) {
        return i;
      }
      bytes += sizes[i];
    }
    return to;
  }

  /** Bytes of each text or blob, null for other types. */
  static int[] sizes(PointBatch points) {
    if (!(points.values() instanceof Binary[] binaries)) {
      return null;
    }
    int[] sizes = new int[points.count()];
    for (int i = 0; i < sizes.length; i++) {
      sizes[i] = binaries[i].getLength();
    }
    return sizes;
  }

  /** Returns the points {@code [from, to)} in arrays that start with them. */
  static PointBatch of(PointBatch points, int from, int to) {
    if (from == 0) {
      return new PointBatch(points.type(), points.times(), points.values(), to);
    }
    Object values = PointBatch.newValues(points.type(), to - from);
    System.arraycopy(points.values(), from, values, 0, to - from);
    return new PointBatch(
        points.type(), Arrays.copyOfRange(points.times(), from, to), values, to - from);
  }

  /** Returns the points in a time range. */
  static PointBatch within(PointBatch points, TimeRange times) {
    return of(
        points,
        atOrAfter(points, times.first()),
        after(points.times(), points.count(), times.last()));
  }

  /** Returns the number of points before a timestamp. */
  static int atOrAfter(PointBatch points, long time) {
    int found = Arrays.binarySearch(points.times(), 0, points.count(), time);
    return found >= 0 ? found : -found - 1;
  }

  /** Returns how many of the first {@code count} timestamps are at most {@code time}. */
  static int after(long[] times, int count, long time) {
    int found = Arrays.binarySearch(times, 0, count, time);
    return found >= 0 ? found + 1 : -found - 1;
  }
}
