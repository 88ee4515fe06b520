package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.Boundary.Point;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;

/**
 * Summarizes the points that a region has removed from an {@code @online}, or from a {@code
 * @quality} without a name, so that no remaining value holds in their outages (ADR 129).
 *
 * @param times include the outages. If the last range has no end, its outage is <em>open</em>: it
 *     lasts until the next remaining point {@code true}.
 */
public record RemovedOutages(TimeSet times) {
  public static final RemovedOutages NONE = new RemovedOutages(TimeSet.EMPTY);

  /** Beyond this number, the closest outages are joined. */
  private static final int RANGES_MAX = 32;

  /** Returns the start of the open outage, if there is one. */
  public OptionalLong openSince() {
    return times.ranges().stream()
        .filter(one -> one.last() == Long.MAX_VALUE)
        .mapToLong(TimeRange::first)
        .findAny();
  }

  /** Adds further removed points of the series, by their time. */
  public RemovedOutages with(NavigableMap<Long, Point> points) {
    List<TimeRange> all = new ArrayList<>(times.ranges());
    OptionalLong since = openSince();
    all.removeIf(one -> one.last() == Long.MAX_VALUE);
    for (Point point : points.values()) {
      long time = point.time();
      if (!(point.value() instanceof Boolean online)) {
        all.add(point.isBad() ? new TimeRange(time, time) : TimeRange.NONE);
      } else if (!online) {
        since = OptionalLong.of(Math.min(time, since.orElse(time)));
      } else if (since.isPresent() && since.getAsLong() < time) {
        all.add(new TimeRange(since.getAsLong(), time - 1));
        since = OptionalLong.empty();
      }
    }
    since.ifPresent(time -> all.add(new TimeRange(time, Long.MAX_VALUE)));
    return new RemovedOutages(new TimeSet(all).coarsened(RANGES_MAX));
  }

  /** Omits the times of which the series has all points again. */
  public RemovedOutages without(TimeSet restored) {
    TimeSet open =
        openSince().stream()
            .mapToObj(since -> TimeSet.of(new TimeRange(since, Long.MAX_VALUE)))
            .findAny()
            .orElse(TimeSet.EMPTY);
    boolean hasItsStart = openSince().stream().anyMatch(restored::contains);
    TimeSet rest = times.minus(open).minus(restored);
    return new RemovedOutages((hasItsStart ? rest : rest.union(open)).coarsened(RANGES_MAX));
  }

  /**
   * Returns the outages in the form of {@code SeriesHorizon.ends}.
   *
   * @param nextOnline the first remaining point {@code true} since the open outage
   */
  public Map<Long, Long> ends(OptionalLong nextOnline) {
    Map<Long, Long> ends = new HashMap<>();
    for (TimeRange one : times.ranges()) {
      long last = one.last() == Long.MAX_VALUE ? nextOnline.orElse(Long.MAX_VALUE) - 1 : one.last();
      if (one.first() <= last) {
        ends.put(last, Math.max(one.first(), Long.MIN_VALUE + 1) - 1);
      }
    }
    return ends;
  }
}
