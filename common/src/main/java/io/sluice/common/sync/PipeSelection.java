package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import java.util.List;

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

  /** Returns this selection without the timestamps outside a range. */
  public PipeSelection within(TimeRange range) {
    return new PipeSelection(patterns, times.intersect(range));
  }
}
