package io.sluice.common.time;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The grammar of durations in statements, links and configuration files: a sequence of numbers with
 * units, such as {@code 1h30m}, {@code 2w} or {@code 1mo}, in any letter case. The unit {@code M}
 * is ambiguous, and only configuration files accept it.
 */
public final class DurationSyntax {
  /** Finds the unit of {@code 6M}, by which an author can mean minutes or months. */
  public static final Pattern CAPITAL_M = Pattern.compile("(?<=\\d ?)M(?!\\p{Alpha})");

  private static final Pattern PART = Pattern.compile("(\\d++)(\\p{Alpha}++)");
  private static final Pattern SPACE_BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=\\p{Alpha})");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "y", ChronoUnit.YEARS,
          "mo", ChronoUnit.MONTHS,
          "w", ChronoUnit.WEEKS,
          "d", ChronoUnit.DAYS,
          "h", ChronoUnit.HOURS,
          "m", ChronoUnit.MINUTES,
          "s", ChronoUnit.SECONDS,
          "ms", ChronoUnit.MILLIS,
          "us", ChronoUnit.MICROS,
          "ns", ChronoUnit.NANOS);

  private DurationSyntax() {}

  /** A number with its unit. */
  public record Part(long amount, ChronoUnit unit) {
    /** Returns whether the length depends on the calendar. A day always has 24 hours. */
    public boolean varies() {
      return unit == ChronoUnit.YEARS || unit == ChronoUnit.MONTHS;
    }

    /** Returns the length of a part that does not vary. */
    public Duration length() {
      return unit.getDuration().multipliedBy(amount);
    }
  }

  /**
   * Returns the parts of a duration, or nothing if the text is not one.
   *
   * @throws NumberFormatException if a number is out of range
   */
  public static Optional<List<Part>> parts(String text) {
    List<Part> parts = new ArrayList<>();
    Matcher part = PART.matcher(text);
    for (int start = 0; start < text.length(); start = part.end()) {
      ChronoUnit unit =
          part.region(start, text.length()).lookingAt() && !part.group(2).equals("M")
              ? UNITS.get(part.group(2).toLowerCase(Locale.ROOT))
              : null;
      if (unit == null) {
        return Optional.empty();
      }
      parts.add(new Part(Long.parseLong(part.group(1)), unit));
    }
    return Optional.of(parts);
  }

  /**
   * Returns the length of a duration in a configuration file, where a space may precede a unit, and
   * {@code M} means minutes. The result is empty unless it is a whole number of milliseconds from
   * {@code min} to {@code max}.
   */
  public static Optional<Duration> setting(String text, Duration min, Duration max) {
    return length(SPACE_BEFORE_UNIT.matcher(text).replaceAll("").toLowerCase(Locale.ROOT), min, max)
        .filter(sum -> sum.equals(sum.truncatedTo(ChronoUnit.MILLIS)));
  }

  /** Writes a positive length in the largest unit up to a day that divides it. */
  static String text(Duration length) {
    return Stream.of("d", "h", "m", "s", "ms", "us", "ns")
        .filter(unit -> length.toNanos() % UNITS.get(unit).getDuration().toNanos() == 0)
        .map(unit -> length.dividedBy(UNITS.get(unit).getDuration()) + unit)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the length of a duration, unless it varies or is outside the bounds. */
  static Optional<Duration> length(String text, Duration min, Duration max) {
    try {
      return parts(text)
          .filter(parts -> parts.stream().noneMatch(Part::varies))
          .flatMap(parts -> parts.stream().map(Part::length).reduce(Duration::plus))
          .filter(sum -> sum.compareTo(min) >= 0 && sum.compareTo(max) <= 0);
    } catch (ArithmeticException | NumberFormatException outOfRange) {
      return Optional.empty();
    }
  }
}
