package io.sluice.datanode.query.aggregate;

/**
 * How the result of a window depends on rows outside of it.
 *
 * @param rows finds those rows
 * @param gapMax rows that are farther apart do not affect each other
 */
public record Reach(Shape shape, PointLookup rows, long gapMax) {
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
