package io.sluice.storage.read.series;

import io.sluice.storage.rollup.Bucket;

/**
 * How integrals and counters get from one point to the next.
 *
 * @param holdMax the most ticks for which a value holds
 * @param wrapsAt the number of a counter's values, or 0 if it never overflows
 * @param tolerance the largest decrease of a counter that is noise
 */
public record StepRule(double holdMax, double wrapsAt, double tolerance) {
  /** A value holds until the next, and every decrease is a reset. Rollups use this rule. */
  public static final StepRule PLAIN = new StepRule(0x1p63, 0, 0);

  /** Returns the increase of a counter between two adjacent values. */
  public double increase(double from, double to) {
    return isReset(from - to) ? Math.max(0, to) : to - from + overflow(from - to);
  }

  boolean isReset(double fall) {
    return fall > tolerance && overflow(fall) == 0;
  }

  /** Returns what a decrease has lost if it is an overflow, and otherwise 0. */
  double overflow(double fall) {
    return fall > tolerance && fall > wrapsAt / 2 && fall <= wrapsAt ? wrapsAt : 0;
  }

  /**
   * Returns whether the result for this rule follows from steps that were computed with {@link
   * #PLAIN}.
   */
  boolean canUse(Bucket.Steps steps) {
    return (double) steps.longestGap() <= holdMax
        && (!Double.isNaN(steps.fall()) || (wrapsAt == 0 && tolerance == 0));
  }
}
