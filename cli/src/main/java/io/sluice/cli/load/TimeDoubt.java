package io.sluice.cli.load;

import java.util.LongSummaryStatistics;

/** Why the stored time of a line can differ from the one that its writer meant. */
enum TimeDoubt {
  ROUNDED(
      "are finer than the server's precision, and were rounded or cut off. To keep all digits, use a server with a finer timestamp_precision"),
  AMBIGUOUS(
      "occur twice because daylight saving time ends, and were read as the first occurrence. If that is wrong, add their offset"),
  SKIPPED(
      "do not exist because daylight saving time begins. If the logger ignores that change, use a fixed offset, such as --zone +01:00");

  private final String explanation;

  TimeDoubt(String explanation) {
    this.explanation = explanation;
  }

  /** Describes some lines, given the statistics of their numbers. */
  String warning(LongSummaryStatistics lines) {
    return "%d times, the first in line %d, %s."
        .formatted(lines.getCount(), lines.getMin(), explanation);
  }
}
