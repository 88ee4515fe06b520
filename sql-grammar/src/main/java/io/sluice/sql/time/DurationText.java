package io.sluice.sql.time;

import io.sluice.common.time.DurationSyntax;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.CalendarDuration;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;

/**
 * Durations as SQL writes them: {@code 1h30m}, {@code 2w}, {@code 1mo}. Months and years follow the
 * calendar of the zone; all others are fixed lengths (a day is 24 hours).
 */
public final class DurationText {
  private static final long MONTHS_OF_YEAR = 12;

  private DurationText() {}

  /** Refuses what is no duration. */
  public static CalendarDuration span(String duration, TimePrecision precision) {
    long months = 0;
    long ticks = 0;
    try {
      for (DurationSyntax.Part part : parts(duration)) {
        switch (part.unit()) {
          case YEARS ->
              months = Math.addExact(months, Math.multiplyExact(part.amount(), MONTHS_OF_YEAR));
          case MONTHS -> months = Math.addExact(months, part.amount());
          default -> ticks = Math.addExact(ticks, precision.ticks(part.length()));
        }
      }
      return new CalendarDuration(Math.toIntExact(months), ticks);
    } catch (ArithmeticException | NumberFormatException outOfRange) {
      throw ParseRefusal.semantic("Duration " + ParseRefusal.shown(duration) + " is out of range");
    }
  }

  private static List<DurationSyntax.Part> parts(String duration) {
    return DurationSyntax.parts(duration)
        .orElseThrow(
            () ->
                ParseRefusal.semantic(
                    ambiguity(duration)
                        .orElse(
                            ParseRefusal.shown(duration)
                                + " is not a valid duration, such as 1h30m")));
  }

  /** Returns the error message for a duration with the unit {@code M}. */
  public static Optional<String> ambiguity(String duration) {
    if (!DurationSyntax.CAPITAL_M.matcher(duration).find()) {
      return Optional.empty();
    }
    String shown = ParseRefusal.shown(duration);
    Matcher unit = DurationSyntax.CAPITAL_M.matcher(shown);
    return Optional.of(
        "The unit M in %s is ambiguous. Write %s for months, or %s for minutes."
            .formatted(shown, unit.replaceAll("mo"), unit.replaceAll("m")));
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
    try {
      for (DurationSyntax.Part part : parts(duration)) {
        shifted = shift(shifted, back ? -1 : 1, part, base);
      }
    } catch (ArithmeticException | NumberFormatException | DateTimeException outOfRange) {
      throw ParseRefusal.semantic("Duration " + ParseRefusal.shown(duration) + " is out of range");
    }
    return shifted;
  }

  /** Rounds toward zero, so that adding and subtracting a duration cancel out. */
  public static long shift(long time, int sign, DurationSyntax.Part part, TimeBase base) {
    return part.varies()
        ? base.timestamp(base.dateTime(time).plus(sign * part.amount(), part.unit()))
        : Math.addExact(time, sign * base.precision().ticks(part.length()));
  }
}
