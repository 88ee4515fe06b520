package io.sluice.sql.time;

import io.sluice.common.time.LocalReading;
import io.sluice.common.time.TimeBase;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Dates as SQL writes them: {@code 2022-03-30}, {@code 2022/3/30 10:00}, {@code
 * 2022.03.30T10:00:00.123+08:00}. Digits beyond the precision are cut off.
 */
final class DateText {
  private static final int LENGTH_CHARS_MAX = 64;
  private static final int DIGITS_OF_NANOS = 9;
  private static final Pattern FORM =
      Pattern.compile(
          "(?<year>\\d{4})([-/.])(?<month>\\d{1,2})\\2(?<day>\\d{1,2})"
              + "(?:(?:T| +)(?<hour>\\d{1,2}):(?<minute>\\d{1,2})"
              + "(?::(?<second>\\d{1,2})(?:\\.(?<fraction>\\d{1,9}))?)?"
              + "(?<zone>Z|(?<sign>[+-])(?<zoneHour>\\d{1,2}):(?<zoneMinute>\\d{2}))?)?",
          Pattern.CASE_INSENSITIVE);

  private DateText() {}

  /** Returns the timestamp, or nothing if the text is not a date that the precision can express. */
  static OptionalLong timestamp(String text, TimeBase base) {
    try {
      return read(text, base.zone())
          .map(time -> OptionalLong.of(base.precision().timestamp(time.first())))
          .orElse(OptionalLong.empty());
    } catch (ArithmeticException outOfRange) {
      return OptionalLong.empty();
    }
  }

  /** Returns the instants that a date can mean, or nothing if the text is not a date. */
  static Optional<LocalReading> read(String text, ZoneId sessionZone) {
    if (text.length() > LENGTH_CHARS_MAX) {
      return Optional.empty();
    }
    Matcher date = FORM.matcher(text.strip());
    if (!date.matches()) {
      return Optional.empty();
    }
    try {
      LocalDateTime local =
          LocalDateTime.of(
              field(date, "year"),
              field(date, "month"),
              field(date, "day"),
              field(date, "hour"),
              field(date, "minute"),
              field(date, "second"),
              nanos(date.group("fraction")));
      return Optional.of(LocalReading.of(local, zone(date, sessionZone)));
    } catch (DateTimeException noSuchDay) {
      return Optional.empty();
    }
  }

  private static int field(Matcher date, String name) {
    String digits = date.group(name);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  private static int nanos(String fraction) {
    if (fraction == null) {
      return 0;
    }
    return Integer.parseInt(fraction + "0".repeat(DIGITS_OF_NANOS - fraction.length()));
  }

  private static ZoneId zone(Matcher date, ZoneId sessionZone) {
    if (date.group("zone") == null) {
      return sessionZone;
    }
    if (date.group("sign") == null) {
      return ZoneOffset.UTC;
    }
    int sign = date.group("sign").equals("-") ? -1 : 1;
    return ZoneOffset.ofHoursMinutes(
        sign * field(date, "zoneHour"), sign * field(date, "zoneMinute"));
  }
}
