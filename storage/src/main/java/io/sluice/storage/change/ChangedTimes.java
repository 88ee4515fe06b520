package io.sluice.storage.change;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import java.util.List;

/**
 * The times at which series of one region have changed. They can include unchanged times, because a
 * file does not record the log index of each point.
 *
 * @param position up to which changes are included
 * @param expiredBefore a TTL may have removed points before this time
 * @param series in the order of the query
 */
public record ChangedTimes(LogPosition position, long expiredBefore, List<OfSeries> series) {
  /** The position before all entries. */
  public static final LogPosition START = new LogPosition(-1, 0);

  /**
   * What to look for.
   *
   * @param after points and deletions after this position count. If the log does not contain it,
   *     all points and no deletions count.
   * @param allFromMs points from this time on count regardless of their position
   * @param lastMs later times are ignored
   * @param gapMs points that are at most this far apart belong to one range
   * @param windowMs the length of the caller's longest window
   */
  public record Query(
      List<Scan> scans,
      LogPosition after,
      long allFromMs,
      long lastMs,
      long gapMs,
      long windowMs) {}

  /** A series, and the time at which its scan starts or continues. */
  public record Scan(SeriesKey series, long fromMs) {}

  /**
   * The changes of one series.
   *
   * @param written ascending ranges that begin and end with a point
   * @param deleted the ranges of deletions that correct the series
   * @param gone a window that overlaps one of these ranges has lost rows to a cleanup
   * @param local whether no other cluster has written the device
   * @param resumeMs where the next scan must start, or {@link #COMPLETE}
   */
  public record OfSeries(
      List<TimeRange> written,
      List<TimeRange> deleted,
      List<TimeRange> gone,
      boolean local,
      long resumeMs) {
    public static final long COMPLETE = Long.MAX_VALUE;

    /** The changes of a series that does not exist. */
    static final OfSeries MISSING =
        new OfSeries(List.of(), List.of(), List.of(TimeRange.ALL), false, COMPLETE);
  }
}
