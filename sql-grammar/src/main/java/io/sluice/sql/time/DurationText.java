package io.sluice.sql.time;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.CalendarDuration;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Durations as SQL writes them: {@code 1h30m}, {@code 2w}, {@code 1mo}. Months and years follow the
 * calendar of the zone; all others are fixed lengths (a day is 24 hours).
 */
public final class DurationText {
  private static final Pattern PART =
      Pattern.compile("(\\d+)(y|mo|ms|us|ns|w|d|h|m|s)", Pattern.CASE_INSENSITIVE);
  private static final long DAYS_OF_WEEK = 7;
  private static final long MONTHS_OF_YEAR = 12;

  private DurationText() {}

  /** Refuses what is no duration. */
  public static CalendarDuration span(String duration, TimePrecision precision) {
    Matcher part = PART.matcher(duration);
    long months = 0;
    long ticks = 0;
    int end = 0;
    try {
      for (; part.find() && part.start() == end; end = part.end()) {
        long amount = Long.parseLong(part.group(1));
        String unit = part.group(2).toLowerCase(Locale.ROOT);
        switch (unit) {
          case "y" -> months = Math.addExact(months, Math.multiplyExact(amount, MONTHS_OF_YEAR));
          case "mo" -> months = Math.addExact(months, amount);
          default -> ticks = Math.addExact(ticks, ticks(amount, unit, precision));
        }
      }
      if (end == duration.length()) {
        return new CalendarDuration(Math.toIntExact(months), ticks);
      }
    } catch (ArithmeticException | NumberFormatException outOfRange) {
      throw ParseRefusal.semantic("Duration " + ParseRefusal.shown(duration) + " is out of range");
    }
    throw ParseRefusal.semantic(
        ParseRefusal.shown(duration) + " is not a valid duration, such as 1h30m");
  }

  /** The ticks of a positive duration without months or years; empty for any other text. */
  public static OptionalLong fixedTicks(String duration, TimePrecision precision) {
    try {
      CalendarDuration span = span(duration, precision);
      return span.months() == 0 && span.positive()
          ? OptionalLong.of(span.ticks())
          : OptionalLong.empty();
    } catch (ParseRefusal invalid) {
      return OptionalLong.empty();
    }
  }

  /** {@code time} plus the duration, or minus it when {@code back}; refuses an overflow. */
  public static long shift(long time, boolean back, String duration, TimeBase base) {
    long shifted = time;
    Matcher part = PART.matcher(duration);
    try {
      while (part.find()) {
        long amount = Long.parseLong(part.group(1));
        String unit = part.group(2).toLowerCase(Locale.ROOT);
        shifted = shift(shifted, back ? -amount : amount, unit, base);
      }
    } catch (ArithmeticException | NumberFormatException | DateTimeException outOfRange) {
      throw ParseRefusal.semantic("Duration " + ParseRefusal.shown(duration) + " is out of range");
    }
    return shifted;
  }

  private static long shift(long time, long amount, String unit, TimeBase base) {
    return switch (unit) {
      case "y" -> base.timestamp(base.dateTime(time).plusYears(amount));
      case "mo" -> base.timestamp(base.dateTime(time).plusMonths(amount));
      default -> Math.addExact(time, ticks(amount, unit, base.precision()));
    };
  }

  /** Rounds toward zero, so that adding and subtracting a duration cancel out. */
  private static long ticks(long amount, String unit, TimePrecision precision) {
    Duration one =
        switch (unit) {
          case "w" -> Duration.ofDays(DAYS_OF_WEEK);
          case "d" -> Duration.ofDays(1);
          case "h" -> Duration.ofHours(1);
          case "m" -> Duration.ofMinutes(1);
          case "s" -> Duration.ofSeconds(1);
          case "ms" -> Duration.ofMillis(1);
          case "us" -> ChronoUnit.MICROS.getDuration();
          case "ns" -> Duration.ofNanos(1);
          default -> throw new IllegalStateException("no unit of time: " + unit);
        };
    return Long.signum(amount) * precision.ticks(one.multipliedBy(Math.abs(amount)));
  }
}
