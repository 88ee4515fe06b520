package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.time.TimeRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The points that a pipe sends.
 *
 * @param patterns a series is selected if its path at the sender matches one of them
 * @param times the timestamps that are selected
 */
public record PipeSelection(List<PathPattern> patterns, TimeRange times) {
  private static final PathPattern ALL_SERIES = PathPattern.parse("root.**");

  /** Selects every point. */
  public static final PipeSelection ALL = from(Long.MIN_VALUE);

  public PipeSelection {
    patterns = List.copyOf(patterns);
  }

  /** Returns the selection of all series from a start time onward. */
  public static PipeSelection from(long startTimeMs) {
    return new PipeSelection(List.of(ALL_SERIES), new TimeRange(startTimeMs, Long.MAX_VALUE));
  }

  /** Returns a matcher for the paths of the selected series. Keep it for repeated use. */
  public PatternSet series() {
    return new PatternSet(patterns);
  }

  /** Returns whether a pattern could match a series of the database, now or later. */
  public boolean overlapsDatabase(String database) {
    PathPattern everySeries = PathPattern.parse(database + ".**");
    return patterns.stream().anyMatch(everySeries::overlaps);
  }

  /** Returns whether one pattern matches every series that the database can have. */
  public boolean includesDatabase(String database) {
    return includes(PathPattern.parse(database + ".**"));
  }

  /**
   * Returns whether this selects every series of the database that another does; false if unsure.
   */
  public boolean includesSeriesOf(PipeSelection other, String database) {
    PathPattern everySeries = PathPattern.parse(database + ".**");
    Set<PathPattern> own = new HashSet<>(patterns);
    return includes(everySeries)
        || other.patterns.stream()
            .filter(everySeries::overlaps)
            .allMatch(pattern -> own.contains(pattern) || includes(pattern));
  }

  private boolean includes(PathPattern other) {
    return patterns.stream().anyMatch(pattern -> pattern.includes(other));
  }

  /** Like {@link #includesSeriesOf}, but also compares the times. */
  public boolean includesPointsOf(PipeSelection other, String database) {
    return includesSeriesOf(other, database) && times.contains(other.times);
  }
}
