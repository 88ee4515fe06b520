package io.sluice.common.config;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The number of bytes that may be transferred in each calendar day or month. */
public record ByteBudget(long bytes, Period period) {
  private static final Pattern SYNTAX =
      Pattern.compile("(\\d{1,6}(?:\\.\\d{1,6})?) *([kmgt])(i?)b */ *(day|month)");

  /** The time after which a budget is renewed. */
  public enum Period {
    DAY,
    MONTH;

    /** Returns the first day of the period that contains a date. */
    public LocalDate firstDay(LocalDate date) {
      return this == DAY ? date : date.withDayOfMonth(1);
    }

    /** Returns the first day of the period after the one that contains a date. */
    public LocalDate nextFirstDay(LocalDate date) {
      return this == DAY ? date.plusDays(1) : firstDay(date).plusMonths(1);
    }
  }

  /**
   * Parses a text such as {@code 500MB/day}.
   *
   * @throws IllegalArgumentException with advice, if the text is invalid
   */
  public static ByteBudget parse(String text) {
    Matcher parts = SYNTAX.matcher(text.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "it is not a size per day or month. Use a value such as '500MB/day' or '1.5GiB/month'");
    }
    BigDecimal unit =
        BigDecimal.valueOf(parts.group(3).isEmpty() ? 1_000 : 1_024)
            .pow("kmgt".indexOf(parts.group(2)) + 1);
    long bytes = new BigDecimal(parts.group(1)).multiply(unit).longValue();
    if (bytes == 0) {
      throw new IllegalArgumentException("the size is 0. To remove the budget, use ''");
    }
    return new ByteBudget(bytes, parts.group(4).equals("day") ? Period.DAY : Period.MONTH);
  }
}
