package io.sluice.datanode.range;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.query.plan.StoredBoundaries;
import io.sluice.datanode.query.plan.StoredBoundaries.State;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.BoundaryRules;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Deletes a time range, and keeps the held values outside it. The points at its boundaries change
 * no held value until the range is deleted. They are written first, so a failure at any step, and a
 * pipe that omits the deletion, leave a correct state. Thread-safe.
 *
 * @param regions hide nothing, so that the result does not depend on the user's privileges
 */
public record RangeDeletion(ClusterRegions regions, WallClock clock) {
  /** Deletes the points of the series that some patterns match. */
  public void delete(List<Found> series, List<PathPattern> patterns, TimeRange times)
      throws StatusException {
    var deleted = new DeletedTimes(regions, series, patterns, times);
    var points = new BoundaryPoints();
    long now = regions.precision().timestamp(clock.now());
    // Points in the future say nothing about the present state.
    TimeRange past = times.intersect(new TimeRange(Long.MIN_VALUE, now));
    for (List<Found> part : BoundaryPoints.parts(past.empty() ? List.<Found>of() : series)) {
      plan(part, past, now, points);
    }
    try {
      points.write();
    } catch (StatusException e) {
      if (times.first() != Long.MIN_VALUE) {
        throw failure(
            e,
            "Nothing was deleted, because the held values at the ends of the range cannot be stored",
            "To free space, delete with only an upper time limit.");
      }
      // A full disk must not prevent a cleanup, and no earlier value can hold into its range.
      deleted.delete();
      writeAfterCleanup(points);
      return;
    }
    deleted.delete();
  }

  private void plan(List<Found> series, TimeRange times, long now, BoundaryPoints points)
      throws StatusException {
    var stored = new StoredBoundaries(regions, series);
    List<Found> held = series.stream().filter(stored::holdsValues).toList();
    Map<SeriesKey, Long> horizons = stored.horizons(held);
    List<State> ends =
        stored.at(times.last() + 1, held).stream()
            .filter(end -> BoundaryRules.changesSince(times.first(), end.boundary()))
            .toList();
    List<State> starts = stored.at(times.first(), ends.stream().map(State::series).toList());
    for (int i = 0; i < ends.size(); i++) {
      State start = starts.get(i);
      State end = ends.get(i);
      long horizon = Math.min(now, horizons.get(end.series().key()));
      List<Boundary.Write> writes =
          new ArrayList<>(BoundaryRules.beforeDeleted(start.boundary(), start.offline(), horizon));
      writes.addAll(BoundaryRules.afterDeleted(end.boundary(), end.offline(), horizon));
      points.add(stored, end.series(), writes);
    }
  }

  private static void writeAfterCleanup(BoundaryPoints points) throws StatusException {
    try {
      points.write();
    } catch (StatusException e) {
      throw failure(
          e,
          "The points were deleted, but the values that held at the end of the range cannot be stored",
          "These series are unknown until their next point.");
    }
  }

  private static StatusException failure(StatusException cause, String what, String advice) {
    return new StatusException(
        cause.code(), "%s (%s). %s".formatted(what, cause.getMessage(), advice), cause);
  }
}
