package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.GapPatterns;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The points that a pipe sends.
 *
 * @param patterns a series is selected if its path at the sender matches one of them
 * @param times the timestamps that are selected
 * @param gapPatterns select the series that record the gaps of the others; see {@link #withGaps}
 */
public record PipeSelection(
    List<PathPattern> patterns, TimeRange times, List<PathPattern> gapPatterns) {
  /** The limits of a selection that a statement gives, on which the frames rely. */
  private static final int PATTERNS_MAX = 1_000;

  private static final int CHARS_MAX = 100_000;

  private static final PathPattern ALL_SERIES = PathPattern.parse("root.**");

  /** Selects every point. */
  public static final PipeSelection ALL = from(Long.MIN_VALUE);

  public PipeSelection {
    patterns = List.copyOf(patterns);
    gapPatterns = List.copyOf(gapPatterns);
  }

  /** Selects only the series that the patterns match. */
  public PipeSelection(List<PathPattern> patterns, TimeRange times) {
    this(patterns, times, List.of());
  }

  /** Returns this selection together with the gaps and qualities of its series (ADR 129). */
  public PipeSelection withGaps() {
    return new PipeSelection(patterns, times, GapPatterns.of(patterns));
  }

  /** Returns this selection with each pattern replaced, and without added series. */
  public PipeSelection map(UnaryOperator<PathPattern> change) {
    return new PipeSelection(patterns.stream().map(change).toList(), times);
  }

  /** Returns whether {@link #withGaps} has added series. */
  public boolean addsGaps() {
    return !gapPatterns.isEmpty();
  }

  /** Returns the patterns of all selected series. */
  public List<PathPattern> allPatterns() {
    return addsGaps() ? Stream.concat(patterns.stream(), gapPatterns.stream()).toList() : patterns;
  }

  /**
   * Returns {@link #allPatterns} for a frame, without the added ones if they do not fit. Use it
   * only where it is safe to name too few series.
   */
  public List<PathPattern> patternsForFrame() {
    List<PathPattern> all = allPatterns();
    boolean fits =
        addsGaps()
            && all.size() <= PATTERNS_MAX
            && all.stream().mapToInt(pattern -> pattern.toString().length()).sum() <= CHARS_MAX;
    return fits ? all : patterns;
  }

  /** Returns the selection of all series from a start time onward. */
  public static PipeSelection from(long startTimeMs) {
    return new PipeSelection(List.of(ALL_SERIES), new TimeRange(startTimeMs, Long.MAX_VALUE));
  }

  /** Returns a matcher for the paths of the selected series. Keep it for repeated use. */
  public PatternSet series() {
    return new PatternSet(allPatterns());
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
    Set<PathPattern> own = new HashSet<>(allPatterns());
    return includes(everySeries)
        || other.allPatterns().stream()
            .filter(everySeries::overlaps)
            .allMatch(pattern -> own.contains(pattern) || includes(pattern));
  }

  private boolean includes(PathPattern other) {
    return Stream.concat(patterns.stream(), gapPatterns.stream())
        .anyMatch(pattern -> pattern.includes(other));
  }

  /** Like {@link #includesSeriesOf}, but also compares the times. */
  public boolean includesPointsOf(PipeSelection other, String database) {
    return includesSeriesOf(other, database) && times.contains(other.times);
  }
}
