package io.sluice.storage.read.series;

import io.sluice.storage.rollup.Bucket;
import java.math.BigDecimal;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;

/**
 * The steps of a counter. The different values before and after a reading decide whether it is
 * false, so a repeated reading changes nothing. The steps lead from one <em>kept</em> reading,
 * which is not false, to the next (ADR 133).
 *
 * <p>Values are finite, and have the form of those in a {@link Bucket}, which keeps integers exact.
 *
 * @param defersDips whether the negative step of a dip waits for the next change
 */
public record CounterRule(boolean floating, double wrapsAt, double tolerance, boolean defersDips) {
  /** A dip is a decrease by at most the value divided by this number. */
  private static final int DIP_DIVISOR = 10;

  /** Below these values, a counter can plausibly count from zero to its old value in one step. */
  private static final int WHOLE_TOTAL_MIN = 100;

  private static final int FRACTIONAL_TOTAL_MIN = 10;

  /** No dip of whole numbers, and no return to a total, ends below this value. */
  private static final int AFTER_DIP_MIN = DIP_DIVISOR - 1;

  /** A first step from zero is false if it is more than this many times the next step. */
  private static final int FALSE_START_FACTOR = 100;

  /** Two readings after a regular reset differ by about a factor of two, or more. */
  private static final double RESET_RATIO_MIN = 1.75;

  /** A small step is at most the value divided by this number. */
  private static final int CONTINUATION_DIVISOR = 1_000;

  public static CounterRule of(StepRule settings, TSDataType type) {
    return new CounterRule(
        Bucket.isFloating(type),
        settings.wrapsAt(),
        settings.tolerance(),
        settings.tolerance() == StepRule.RELATIVE);
  }

  /** Returns the rule for a counter of which only some steps are added. */
  public CounterRule withImmediateDips() {
    return new CounterRule(floating, wrapsAt, tolerance, /* defersDips= */ false);
  }

  /** Returns whether a value is false, given the different values before and after it. */
  public boolean isFalse(long before, long value, long after) {
    return mayBeFalse(before, value)
        && isJump(value, after)
        && isAtLevel(before, after)
        && (isFarBelow(before, value) || returns(before, value, after));
  }

  /**
   * A counter that is reset at regular times, such as {@code 120, 240, 120}, also returns to its
   * level. Only one that continues with a small step has not been reset.
   */
  private boolean returns(long before, long value, long after) {
    double rise = difference(before, after);
    double ratio =
        Math.max(number(before), number(value)) / Math.min(number(before), number(value));
    return (ratio >= RESET_RATIO_MIN && ratio < DIP_DIVISOR)
        ? rise > 0 && CONTINUATION_DIVISOR * rise <= number(before)
        : DIP_DIVISOR * Math.abs(rise) <= Math.abs(difference(before, value));
  }

  /** Returns whether it depends on the next different value if a value is false. */
  public boolean mayBeFalse(long before, long value) {
    return isJump(before, value) && isTotal(before);
  }

  /** Returns the negative step that a dip leaves to the next change, and otherwise 0. */
  public double deferred(long from, long to) {
    double rise = difference(from, to);
    return rise < 0 && defersDips && !isOverflow(-rise) && isAtLevel(from, to) ? rise : 0;
  }

  /** Returns the step between two values, regardless of those around them. */
  public double directStep(long from, long to) {
    double rise = difference(from, to);
    if (rise >= -Math.max(0, tolerance)) {
      return rise;
    } else if (isOverflow(-rise)) {
      return differenceWithOverflow(from, to);
    }
    return tolerance == StepRule.RELATIVE && isAtLevel(from, to) ? rise : Math.max(0, number(to));
  }

  /** Returns false if the step to {@code next} is the same whatever precedes {@code latest}. */
  public boolean dependsOnPrevious(long latest, long next) {
    return (isJump(latest, next) && number(next) >= AFTER_DIP_MIN)
        || (defersDips && (floating || Math.abs(number(latest)) >= AFTER_DIP_MIN));
  }

  /**
   * Returns whether the zero with which a series begins is false, given its next two different
   * values.
   */
  public boolean isFalseStart(long second, long third) {
    return isTotal(second)
        && FALSE_START_FACTOR * Math.abs(difference(second, third)) < number(second);
  }

  /** Returns whether a value may be that of a device which has not loaded its total yet. */
  public boolean isZero(long value) {
    return number(value) <= 0;
  }

  /** Returns whether the reading after a value can be false. */
  public boolean isTotal(long value) {
    double number = number(value);
    return tolerance != 0
        && number >= (number == Math.rint(number) ? WHOLE_TOTAL_MIN : FRACTIONAL_TOTAL_MIN);
  }

  private boolean isJump(long from, long to) {
    return !isAtLevel(from, to) || !isAtLevel(to, from);
  }

  private boolean isFarBelow(long level, long value) {
    return DIP_DIVISOR * number(value) <= number(level);
  }

  private boolean isAtLevel(long level, long value) {
    return DIP_DIVISOR * difference(value, level) <= Math.abs(number(level));
  }

  private boolean isOverflow(double fall) {
    return fall > tolerance && fall > wrapsAt / 2 && fall <= wrapsAt;
  }

  public boolean isSame(long one, long other) {
    return difference(one, other) == 0;
  }

  /** Returns {@code to - from}. Integers are rounded only after the subtraction. */
  public double difference(long from, long to) {
    long whole = to - from;
    boolean exceedsLong = ((to ^ from) & (to ^ whole)) < 0;
    return floating || exceedsLong ? number(to) - number(from) : (double) whole;
  }

  private double differenceWithOverflow(long from, long to) {
    if (floating || !Double.isFinite(wrapsAt)) {
      return difference(from, to) + wrapsAt;
    }
    return new BigDecimal(wrapsAt)
        .add(BigDecimal.valueOf(to))
        .subtract(BigDecimal.valueOf(from))
        .doubleValue();
  }

  double number(long value) {
    return floating ? Double.longBitsToDouble(value) : (double) value;
  }

  /** Returns the run of a bucket with steps, unless this rule needs its points. */
  Optional<CounterRun> runOf(Bucket bucket) {
    Bucket.Counter stored = bucket.steps().counter();
    if (stored == null) {
      return Optional.empty();
    }
    double fall = bucket.steps().fall();
    double increase;
    if (fall == 0
        || (tolerance == StepRule.RELATIVE
            && (wrapsAt == 0 || difference(bucket.least(), bucket.greatest()) <= wrapsAt / 2))) {
      increase = stored.increase();
    } else if (Double.isNaN(fall)) {
      return Optional.empty();
    } else if (difference(bucket.first(), stored.second()) < 0
        || difference(stored.previous(), bucket.last()) < 0) {
      // The only decrease is the first or the last step, which the increase does not include.
      increase = stored.increase();
    } else if (fall <= tolerance) {
      increase = difference(stored.from(), stored.to());
    } else if (isOverflow(fall)) {
      increase = differenceWithOverflow(stored.from(), stored.to());
    } else {
      return Optional.empty();
    }
    return Optional.of(
        new CounterRun(
            bucket.first(),
            stored.second(),
            stored.from(),
            increase,
            stored.to(),
            stored.previous(),
            bucket.last()));
  }
}
