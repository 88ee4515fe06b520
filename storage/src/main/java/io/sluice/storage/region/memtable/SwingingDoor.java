package io.sluice.storage.region.memtable;

import io.sluice.storage.point.PointBatch;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * {@code LOSS=SDT}: leaves out points that lie close to the line between the points that stay, for
 * series with this setting. The first and the last point of a range stay. The result depends on the
 * points alone, so that every replica writes the same file.
 *
 * <p>After Bristol's swinging door trending (US patent 4669097): from the last point that stayed
 * two lines pass every later point at the greatest deviation; once they no longer part, the point
 * before stays.
 *
 * @param deviation most that a value left out may differ from the line
 * @param shortestMs points no later than this after one that stayed are left out, whatever they are
 * @param longestMs one this late or later stays
 */
record SwingingDoor(double deviation, long shortestMs, long longestMs) {
  private static final String DEVIATION = "compdev";
  private static final String SHORTEST = "compmintime";
  private static final String LONGEST = "compmaxtime";

  /**
   * The points of a series that are written.
   *
   * @param asked the parameters its user gave, none for all points
   * @param keptToMs points up to there stay, since they may replace earlier ones
   */
  static PointBatch kept(Map<String, String> asked, long keptToMs, PointBatch points) {
    if (asked.isEmpty() || keptToMs == Long.MAX_VALUE) {
      return points;
    }
    return switch (points.type()) {
      case INT32, INT64, FLOAT, DOUBLE ->
          new SwingingDoor(
                  Double.parseDouble(asked.get(DEVIATION)),
                  Long.parseLong(asked.getOrDefault(SHORTEST, "0")),
                  Long.parseLong(asked.getOrDefault(LONGEST, String.valueOf(Long.MAX_VALUE))))
              .kept(keptToMs, points);
      default -> points;
    };
  }

  PointBatch kept(long keptToMs, PointBatch points) {
    int found = Arrays.binarySearch(points.times(), 0, points.count(), keptToMs);
    int late = found >= 0 ? found + 1 : -found - 1;
    int[] kept = new int[points.count()];
    Arrays.setAll(kept, i -> i);
    // Points up to keptToMs stay, and the first one behind them.
    int count = Math.min(late + 1, points.count());
    int last = points.count() - 1;
    int before = count - 1;
    double upper = Double.NEGATIVE_INFINITY;
    double lower = Double.POSITIVE_INFINITY;
    for (int i = count; i <= last; i++) {
      int from = kept[count - 1];
      double passedMs = between(points, from, i);
      if (passedMs <= shortestMs) {
        continue;
      }
      double rise = value(points, i) - value(points, from);
      boolean number = Double.isFinite(rise);
      if (passedMs >= longestMs || !number) {
        if (!number && before > from) {
          kept[count++] = before;
        }
        kept[count++] = i;
        before = i;
        upper = Double.NEGATIVE_INFINITY;
        lower = Double.POSITIVE_INFINITY;
        continue;
      }
      upper = Math.max(upper, (rise - deviation) / passedMs);
      lower = Math.min(lower, (rise + deviation) / passedMs);
      if (upper >= lower && before > from) {
        kept[count++] = before;
        passedMs = between(points, before, i);
        rise = value(points, i) - value(points, before);
        upper = (rise - deviation) / passedMs;
        lower = (rise + deviation) / passedMs;
      }
      before = i;
    }
    if (kept[count - 1] < last) {
      kept[count++] = last;
    }
    return chosen(points, Arrays.copyOf(kept, count));
  }

  /** Subtracts before it converts, because a double cannot hold a timestamp in nanoseconds. */
  private static double between(PointBatch points, int earlier, int later) {
    long ticks = points.times()[later] - points.times()[earlier];
    return ticks >= 0 ? ticks : (double) points.times()[later] - points.times()[earlier];
  }

  private static double value(PointBatch points, int at) {
    return ((Number) Array.get(points.values(), at)).doubleValue();
  }

  /** Returns the points of a part that have the timestamp of a kept point. */
  static PointBatch atTimesOf(PointBatch kept, PointBatch part) {
    return chosen(
        part,
        IntStream.range(0, part.count())
            .filter(i -> Arrays.binarySearch(kept.times(), 0, kept.count(), part.times()[i]) >= 0)
            .toArray());
  }

  private static PointBatch chosen(PointBatch points, int[] kept) {
    if (kept.length == points.count()) {
      return points;
    }
    long[] times = Arrays.stream(kept).mapToLong(at -> points.times()[at]).toArray();
    return new PointBatch(
        points.type(), times, Columns.gather(points.type(), points.values(), kept), kept.length);
  }
}
