package io.sluice.datanode.pipe.plan;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The points of one region that a changeset may contain.
 *
 * @param series tests a series' own name, never its alias; empty if all series pass
 */
public record PointFilter(TimeRange times, Optional<Predicate<SeriesKey>> series) {
  /** Returns the filter of a selection for a region of the database. */
  static PointFilter of(PipeSelection selection, String database) {
    if (selection.includesDatabase(database)) {
      return new PointFilter(selection.times(), Optional.empty());
    }
    PatternSet patterns = selection.series();
    return new PointFilter(selection.times(), Optional.of(key -> patterns.matches(key.path())));
  }

  public boolean includes(SeriesKey key) {
    return series.isEmpty() || series.get().test(key);
  }

  /** Returns whether every point of the region passes if its timestamp is in the range. */
  public boolean includesAll(TimeRange range) {
    return series.isEmpty() && times.contains(range);
  }

  public PointFilter within(TimeRange range) {
    return new PointFilter(times.intersect(range), series);
  }

  /** Returns the points that pass both filters. */
  PointFilter and(PointFilter other) {
    return other.series.map(this::only).orElse(this).within(other.times);
  }

  /** Returns this filter restricted to the series that pass a further test. */
  PointFilter only(Predicate<SeriesKey> test) {
    return new PointFilter(times, Optional.of(series.map(own -> own.and(test)).orElse(test)));
  }

  /** Returns this filter without the series that are quarantined for the range with this end. */
  PointFilter withoutQuarantined(List<QuarantinedSeries> held, long end) {
    Set<SeriesKey> without =
        held.stream()
            .filter(one -> one.leftOutOf(end))
            .map(QuarantinedSeries::key)
            .collect(Collectors.toSet());
    return without.isEmpty() ? this : only(key -> !without.contains(key));
  }
}
