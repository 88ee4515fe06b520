package io.sluice.datanode.pipe.plan;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.image.OmittedSeries;
import java.util.Optional;
import java.util.function.Predicate;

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
  PointFilter withoutQuarantined(OmittedSeries omitted, long end) {
    return omitted.omitsFrom(end)
        ? only(key -> omitted.find(key).filter(one -> one.leftOutOf(end)).isEmpty())
        : this;
  }
}
