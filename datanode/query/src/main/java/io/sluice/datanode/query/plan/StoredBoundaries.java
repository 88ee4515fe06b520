package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.GapSchema;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads the state of some series at the boundaries of a range, for statements that change it. */
public final class StoredBoundaries {
  private final ClusterRegions regions;
  private final GapSeries gaps;

  /**
   * The state of a series at a boundary.
   *
   * @param offline whether an {@code @online} above it is false at that time
   */
  public record State(Found series, Boundary boundary, boolean offline) {}

  /** Finds the gap series of some series, in regions that hide nothing. */
  public StoredBoundaries(ClusterRegions regions, List<Found> series) throws StatusException {
    this.regions = regions;
    this.gaps = new GapSeries(regions, series);
  }

  public boolean holdsValues(Found series) {
    return gaps.holdsValues(series);
  }

  /** Returns the series that has the name of the qualities of another, whatever its type. */
  public Optional<Found> qualitiesOf(Found series) {
    return Optional.ofNullable(gaps.at(GapSchema.qualityKey(series.key()).path()));
  }

  /** Returns the last time up to which each series is complete. */
  public Map<SeriesKey, Long> horizons(List<Found> series) throws StatusException {
    gaps.readHorizons(series.stream().map(gaps::of).toList());
    Map<SeriesKey, Long> horizons = new HashMap<>();
    series.forEach(one -> horizons.put(one.key(), gaps.horizonOf(gaps.of(one))));
    return horizons;
  }

  /** See {@link SeriesHorizon#ends}. {@link #horizons} must precede this. */
  Map<Long, Long> endsOf(Found series) {
    return gaps.endsOf(gaps.of(series));
  }

  /**
   * Returns the state of each series, in their order. Most series need no request of their own,
   * because their last value and their last quality have the same timestamp.
   */
  public List<State> at(long time, List<Found> series) throws StatusException {
    List<Found> read =
        series.stream()
            .flatMap(one -> Stream.concat(Stream.of(one), gaps.of(one).scanned()))
            .toList();
    gaps.readDelivered();
    Map<SeriesKey, Point> before = lastPoints(regions, read, TimeRange.before(time));
    Map<SeriesKey, Point> at = lastPoints(regions, read, new TimeRange(time, time));
    Map<SeriesKey, Point> lastBad = lastBadShared(time, series);
    List<State> states = new ArrayList<>();
    for (Found one : series) {
      GapSeries.Of its = gaps.of(one);
      var search = new BoundarySearch(one.key(), its.quality().map(Found::key).orElse(null), time);
      search.read(
          (key, times, consumer) -> {
            Point last = before.get(key);
            if ((!at.containsKey(key) || consumer.test(at.get(key)))
                && last != null
                && consumer.test(last)
                && before.containsKey(one.key())) {
              descend(
                  gaps.at(key.path()), times.intersect(TimeRange.before(last.time())), consumer);
            }
          });
      boolean offline =
          its.online().stream()
              .map(online -> at.getOrDefault(online.key(), before.get(online.key())))
              .anyMatch(point -> point != null && !(Boolean) point.value());
      Boundary boundary = search.result();
      for (Found shared : its.shared()) {
        boundary = boundary.endedBy(lastBad.get(shared.key()));
      }
      states.add(new State(one, boundary.endedAt(gaps.endsOf(its)), offline));
    }
    return states;
  }

  /** Returns the last bad point before a time of each {@code @quality} above some series. */
  private Map<SeriesKey, Point> lastBadShared(long time, List<Found> series)
      throws StatusException {
    Map<SeriesKey, Point> found = new HashMap<>();
    for (Found shared :
        series.stream().flatMap(one -> gaps.of(one).shared().stream()).distinct().toList()) {
      descend(
          shared,
          TimeRange.before(time),
          point -> {
            if (point.isBad()) {
              found.put(shared.key(), point);
            }
            return !point.isBad();
          });
    }
    return found;
  }

  /** Returns the last point within a range of those series that have any. */
  public static Map<SeriesKey, Point> lastPoints(
      ClusterRegions regions, List<Found> series, TimeRange times) throws StatusException {
    Map<SeriesKey, Point> points = new HashMap<>();
    LatestPoints.of(regions, series, times)
        .forEach((key, row) -> points.put(key, new Point(row.time(), row.value().getObject(0))));
    return points;
  }

  /** Returns the qualities of a series within a range that satisfy a condition. */
  public List<Point> qualities(Found series, TimeRange times, Predicate<Point> wanted)
      throws StatusException {
    List<Point> found = new ArrayList<>();
    for (Found quality : gaps.of(series).quality().stream().toList()) {
      descend(quality, times, point -> !wanted.test(point) || found.add(point));
    }
    return found;
  }

  /** Offers the points of a range, the latest first, while the consumer returns true. */
  public void descend(Found series, TimeRange times, Predicate<Point> consumer)
      throws StatusException {
    var plan = new ScanPlan(regions);
    plan.place(series);
    try (RowBlocks rows = plan.open(times, /* descending= */ true, 0)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (!consumer.test(
              new Point(block.getTimeByIndex(row), block.getColumn(0).getObject(row)))) {
            return;
          }
        }
      }
    }
  }
}
