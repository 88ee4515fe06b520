package io.sluice.datanode.query.expression;

import io.sluice.common.time.TimeBase;
import java.time.LocalDate;

/** Converts DATE values, which are stored as the integer yyyymmdd. */
public final class Dates {
  private static final int ISO_DATE_CHARS = 10;

  private Dates() {}

  public static int toValue(LocalDate date) {
    return date.getYear() * 10_000 + date.getMonthValue() * 100 + date.getDayOfMonth();
  }

  /** Returns the date of a value. A month or day that is too large is carried over. */
  public static LocalDate toDate(int value) {
    return LocalDate.of(value / 10_000, 1, 1)
        .plusMonths(value / 100 % 100 - 1L)
        .plusDays(value % 100 - 1L);
  }

  /** Returns the date of a timestamp in a time zone. */
  public static LocalDate at(long timeMs, TimeBase timeBase) {
    return timeBase.dateTime(timeMs).toLocalDate();
  }

  /**
   * Parses the date at the start of a text.
   *
   * @throws DateTimeException if there is none
   */
  public static LocalDate parse(String text) {
    String trimmed = text.trim();
    String day = trimmed.substring(0, Math.min(trimmed.length(), ISO_DATE_CHARS));
    return LocalDate.parse(day.replace('/', '-').replace('.', '-'));
  }
}
