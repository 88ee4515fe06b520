package io.sluice.storage.tsfile.write;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import java.util.Arrays;
import org.apache.tsfile.enums.TSDataType;

/**
 * Estimates the bytes that some points of a series need besides their values.
 *
 * @param timeBytes the size of their timestamps after compression
 * @param pages how many pages they fill on their own, which may be a fraction
 * @param copiedBytes the size of the texts in the statistics of one page or chunk
 */
record ColumnCost(int points, long lastTime, double timeBytes, double pages, double copiedBytes) {
  /** The header, statistics and compression frame of a page. */
  private static final int PAGE_BYTES = 80;

  /** The header of a chunk and its entry in the index. */
  private static final int CHUNK_BYTES = 70;

  private static final int SAMPLES = 128;

  /** ZSTD needs this many times the entropy of a bitmap. */
  private static final double BITMAP_FACTOR = 1.3;

  static ColumnCost of(PointBatch points, SealOptions options) {
    int count = points.count();
    if (count == 0) {
      return new ColumnCost(0, Long.MIN_VALUE, 0, 0, 0);
    }
    int[] sizes = PageSlices.sizes(points);
    double textBytes = sizes == null ? 0 : Arrays.stream(sizes).asDoubleStream().sum();
    double textPages = TextLimit.of(points.type()).pages(count, textBytes, options.pageBytesMax());
    return new ColumnCost(
        count,
        points.times()[count - 1],
        bytesOfTimes(points.times(), count),
        Math.max((double) count / options.pagePointsMax(), textPages),
        points.type() == TSDataType.BLOB ? 0 : 2 * textBytes / count);
  }

  /** Returns the size of a time chunk. */
  static double ofTimeChunk(long[] rows, int pages) {
    return CHUNK_BYTES + (double) pages * PAGE_BYTES + bytesOfTimes(rows, rows.length);
  }

  /** A timestamp costs about as many bits as the change of the interval has. */
  private static double bytesOfTimes(long[] times, int count) {
    int step = Math.max(1, count / SAMPLES) | 1;
    double bits = 0;
    for (int i = 2; i < count; i += step) {
      int changeBits =
          UniformTwoDiff.distanceBits(times[i] - times[i - 1], times[i - 1] - times[i - 2]);
      bits += changeBits == 0 ? 0 : changeBits + 1;
    }
    return bits * step / Byte.SIZE;
  }

  /** Returns the cost with timestamps of their own. */
  double alone() {
    return timeBytes + pages * (PAGE_BYTES + copiedBytes);
  }

  /**
   * Returns the cost in the round for some times. The first chunk and page of a series are needed
   * in any layout. A page or chunk has statistics of its own unless it is the only one.
   */
  double inRound(int rows, int roundPages, TimeRange times) {
    int ownPages = Math.min(points, roundPages);
    double headers =
        times.first() == Long.MIN_VALUE
            ? Math.max(pages, ownPages - 1) * PAGE_BYTES
            : CHUNK_BYTES + (double) ownPages * PAGE_BYTES;
    int statistics = (roundPages > 1 ? ownPages : 0) + (times.equals(TimeRange.ALL) ? 0 : 1);
    return headers
        + Math.max(pages, statistics) * copiedBytes
        + BITMAP_FACTOR
            * (entropyBits(points, rows) + entropyBits(rows - points, rows))
            / Byte.SIZE;
  }

  private static double entropyBits(int count, int rows) {
    return count == 0 ? 0 : count * Math.log((double) rows / count) / Math.log(2);
  }
}
