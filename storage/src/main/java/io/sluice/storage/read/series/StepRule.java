package io.sluice.storage.read.series;

/**
 * How integrals and counters get from one point to the next. {@link CounterRule} applies the
 * settings of counters.
 *
 * @param holdMax the most ticks for which a value holds
 * @param wrapsAt the number of a counter's values, or 0 if it never overflows
 * @param tolerance the largest decrease of a counter that is noise, or {@link #RELATIVE}
 */
public record StepRule(double holdMax, double wrapsAt, double tolerance) {
  /** The tolerance that depends on the value of the counter. */
  public static final double RELATIVE = -1;

  /** A value holds until the next, and a counter has no attributes. Rollups use this rule. */
  public static final StepRule PLAIN = new StepRule(0x1p63, 0, RELATIVE);
}
