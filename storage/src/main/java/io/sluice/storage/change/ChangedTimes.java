package io.sluice.storage.change;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import java.util.List;

/**
 * The times at which series of one region were written.
 *
 * @param recorded whether the region knows the times of its writes. Otherwise the answer includes
 *     the old rows that share a file with new ones.
 * @param series in the order of the query
 */
public record ChangedTimes(boolean recorded, List<OfSeries> series) {
  /**
   * What to look for.
   *
   * @param after the points after this position count. If the log does not contain it, all do.
   * @param allFrom points from this time on count regardless of their position
   * @param lastTime later points are ignored
   * @param gap points that are at most this far apart belong to one range
   * @param pointsMax how many points of each series are read at most
   */
  public record Query(
      List<Scan> scans, LogPosition after, long allFrom, long lastTime, long gap, int pointsMax) {}

  /** A series, and the time at which its scan starts or continues. */
  public record Scan(SeriesKey series, long from) {}

  /**
   * The writes to one series.
   *
   * @param written ranges that begin and end with a point
   * @param local whether no other cluster has written the device
   * @param resumeAt where the next scan must start, or {@link #COMPLETE}
   */
  public record OfSeries(TimeSet written, boolean local, long resumeAt) {
    public static final long COMPLETE = Long.MAX_VALUE;

    /** The answer for a series that does not exist. */
    static final OfSeries MISSING = new OfSeries(TimeSet.EMPTY, false, COMPLETE);
  }
}
