package io.sluice.storage.repair;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.RegionView;
import java.util.List;
import java.util.OptionalLong;

/**
 * The unreadable points of a corrupt file that its replacement would lack.
 *
 * @param points their number; empty if it is unknown
 * @param times contains their timestamps; empty if nothing is lacking
 */
record Shortfall(OptionalLong points, TimeRange times) {
  private static final Shortfall NONE = new Shortfall(OptionalLong.of(0), TimeRange.NONE);

  /**
   * Finds the holes that get too few points, or of whose times the sender has forgotten some. A
   * sufficient count proves nothing, because other files can add points.
   *
   * @param repaired the region with the replacement in place of the corrupt file
   * @param forgotten the times of which the sender may lack points
   */
  static Shortfall of(
      FileDamage damage, RegionReader reader, RegionView repaired, TimeRange forgotten)
      throws StatusException {
    Shortfall sum = NONE;
    for (SeriesInfo series : damage.series()) {
      DeletedRanges deleted =
          DeletedRanges.of(
              repaired.hidden(series.key()).stream()
                  .filter(one -> one.hides(damage.file().end(), damage.file().route()))
                  .map(RegionView.Hidden::range)
                  .toList());
      for (FileDamage.Hole hole : damage.holesOf(series.key())) {
        TimeRange doubtful =
            hole.times().overlaps(forgotten)
                ? new TimeSet(deleted.spared(hole.times().intersect(forgotten))).span()
                : TimeRange.NONE;
        long missing =
            hole.points().isEmpty() || deleted.touch(hole.times())
                ? 0
                : hole.points().getAsLong() - count(reader, repaired, series, hole.times());
        if (missing > 0) {
          sum = sum.plus(OptionalLong.of(missing), hole.times());
        } else if (!doubtful.empty()) {
          sum = sum.plus(OptionalLong.empty(), doubtful);
        }
      }
    }
    boolean uncounted =
        damage.holes().values().stream()
            .flatMap(List::stream)
            .anyMatch(hole -> hole.points().isEmpty());
    TimeRange times = damage.file().times();
    // A sender before 0.6.0 does not report its deletions, but a cleanup shows at an end of the
    // file.
    return sum.times.empty()
            && uncounted
            && !(explains(damage, reader, repaired, times.first())
                && explains(damage, reader, repaired, times.last()))
        ? new Shortfall(OptionalLong.empty(), times)
        : sum;
  }

  /** Returns whether any series has a point or a deletion at a time. */
  private static boolean explains(
      FileDamage damage, RegionReader reader, RegionView repaired, long time)
      throws StatusException {
    for (SeriesInfo series : damage.series()) {
      if (repaired.hidden(series.key()).stream().anyMatch(one -> one.range().contains(time))
          || count(reader, repaired, series, new TimeRange(time, time)) > 0) {
        return true;
      }
    }
    return false;
  }

  private static long count(
      RegionReader reader, RegionView view, SeriesInfo series, TimeRange times)
      throws StatusException {
    long count = 0;
    try (var points = new SeriesWalk(reader, view, series, times)) {
      while (points.next()) {
        count++;
      }
    }
    return count;
  }

  private Shortfall plus(OptionalLong more, TimeRange when) {
    return new Shortfall(
        points.isPresent() && more.isPresent()
            ? OptionalLong.of(points.getAsLong() + more.getAsLong())
            : OptionalLong.empty(),
        times.span(when));
  }

  String describe(TimePrecision precision) {
    return (points.isPresent() ? "%,d".formatted(points.getAsLong()) : "an unknown number of")
        + " unreadable points "
        + precision.describe(times);
  }
}
