package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * How the result of a window depends on rows outside of it.
 *
 * @param rows finds those rows
 * @param gapMax rows that are farther apart do not affect each other
 * @param further what else changes with a row, but can be computed without it
 */
public record Reach(Shape shape, Rows rows, long gapMax, Further further) {
  /** Finds the rows next to a change. */
  @FunctionalInterface
  public interface Rows {
    /** Returns the earliest or the latest row in a time range. */
    Optional<PointLookup.Row> findRow(TimeRange times, boolean latest) throws StatusException;
  }

  /** Finds the effects of a change beyond the rows next to it. */
  @FunctionalInterface
  public interface Further {
    Further NONE = changed -> List.of();

    /** Returns times whose results can change with the values in a range. */
    List<TimeRange> affectedBy(TimeRange changed) throws StatusException;
  }

  public Reach(Shape shape, Rows rows, long gapMax) {
    this(shape, rows, gapMax, Further.NONE);
  }

  /** Returns the reach of the rows without which a window has no result. */
  public Reach required() {
    return new Reach(shape, rows, gapMax);
  }

  /** What a function makes of two consecutive rows. */
  public enum Shape {
    /** Their difference belongs to the window of the second row. */
    DIFFERENCE,
    /** The first value holds in all windows up to the second row, or forever. */
    STEP,
    /** A line crosses all windows between them. */
    LINE
  }

  public static Reach ofDifference(PointLookup rows) {
    return new Reach(Shape.DIFFERENCE, rows, Long.MAX_VALUE);
  }

  /** Returns whether a window without rows can have a result. */
  public boolean spansWindows() {
    return shape != Shape.DIFFERENCE;
  }
}
