package io.sluice.common.time;

/**
 * Converts between the timestamps of a precision and those of an equal or finer one. A coarse
 * timestamp stands for all fine ones from it up to the next. The first and the last long, as
 * bounds, mean "no limit" in both.
 */
public record TimeScale(TimePrecision coarse, TimePrecision fine) {
  /** Converts nothing. */
  public static final TimeScale NONE = fromMs(TimePrecision.MILLISECOND);

  public TimeScale {
    if (coarse.isFinerThan(fine)) {
      throw new IllegalArgumentException(coarse.word() + " is finer than " + fine.word());
    }
  }

  public static TimeScale fromMs(TimePrecision fine) {
    return new TimeScale(TimePrecision.MILLISECOND, fine);
  }

  /** Returns whether both precisions are equal, so that nothing needs converting. */
  public boolean isIdentity() {
    return coarse == fine;
  }

  /** Returns the coarse timestamps that have a fine one. */
  public TimeRange convertible() {
    return new TimeRange(Long.MIN_VALUE / factor(), Long.MAX_VALUE / factor());
  }

  /**
   * Converts a coarse timestamp.
   *
   * @throws ArithmeticException if it is not {@link #convertible}
   */
  public long toFine(long time) {
    return Math.multiplyExact(time, factor());
  }

  /** Returns the fine timestamps for which those of a range stand. */
  public TimeRange toFine(TimeRange times) {
    if (isIdentity()) {
      return times;
    }
    TimeRange all = convertible();
    if (times.empty() || !times.overlaps(all)) {
      return TimeRange.NONE;
    }
    return new TimeRange(
        times.first() < all.first() ? Long.MIN_VALUE : toFine(times.first()),
        times.last() >= all.last() ? Long.MAX_VALUE : toFine(times.last() + 1) - 1);
  }

  /** Returns whether a fine timestamp equals a coarse one. */
  public boolean isCoarse(long time) {
    return isIdentity() || time % factor() == 0;
  }

  /** Returns the coarse timestamp that stands for a fine one. */
  public long toCoarse(long time) {
    return isIdentity() ? time : Math.floorDiv(time, factor());
  }

  /** Returns the coarse timestamps that lie in a range of fine ones. */
  public TimeRange toCoarse(TimeRange times) {
    long first = toCoarse(times.first()) + (isCoarse(times.first()) ? 0 : 1);
    return times.empty()
        ? times
        : new TimeRange(
            times.first() == Long.MIN_VALUE ? Long.MIN_VALUE : first,
            times.last() == Long.MAX_VALUE ? Long.MAX_VALUE : toCoarse(times.last()));
  }

  private long factor() {
    return fine.perSecond() / coarse.perSecond();
  }
}
