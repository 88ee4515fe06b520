package io.sluice.common.value;

/**
 * The marks that a quality has at the boundary of a deleted or copied range. Each mark is added to
 * a quality below 10,000, so that the last four digits remain that quality.
 */
public final class QualityMarks {
  /** The value is known at this timestamp, but does not hold after it. */
  public static final int LAST = 10_000;

  /** The point at this timestamp is no reading. It is therefore unknown during an outage. */
  public static final int REPEATED = 20_000;

  private static final int MARKED_MAX = 39_999;

  private QualityMarks() {}

  /** Returns the sum of the marks of a quality. */
  public static int of(double quality) {
    return includesMarked(quality, quality) ? (int) quality / LAST * LAST : 0;
  }

  public static boolean isLast(double quality) {
    return quality >= LAST && of(quality) / LAST % 2 == 1;
  }

  public static boolean isRepeated(double quality) {
    return of(quality) >= REPEATED;
  }

  /** Returns whether a range of qualities includes one that has a mark. */
  public static boolean includesMarked(double least, double greatest) {
    return greatest >= LAST && least <= MARKED_MAX;
  }

  /** Returns a quality that has a mark in addition to its own. */
  public static int add(double quality, int mark) {
    double plain = quality - of(quality);
    int marks = (of(quality) / LAST | mark / LAST) * LAST;
    return marks + (plain >= 0 && plain < LAST ? (int) plain : Quality.UNCERTAIN);
  }
}
