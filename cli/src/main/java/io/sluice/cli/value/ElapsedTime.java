package io.sluice.cli.value;

import io.sluice.common.time.TimePrecision;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads times that are counted from a start: numbers, or hours, minutes and seconds.
 *
 * @param start the timestamp that they are counted from
 * @param unit the unit of numbers
 */
public record ElapsedTime(long start, Duration unit, TimePrecision precision)
    implements TimeReading {
  private static final Pattern CLOCK =
      Pattern.compile("(\\d{1,6}):([0-5]\\d)(?::([0-5]\\d(?:[.,]\\d+)?))?");
  private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+([.,]\\d+)?([eE][+-]?\\d{1,2})?");

  @Override
  public Moment moment(String text) throws BadValueException {
    String trimmed = text.strip();
    BigDecimal seconds =
        NUMBER.matcher(trimmed).matches()
            ? decimal(trimmed).multiply(BigDecimal.valueOf(unit.toNanos(), 9))
            : clockSeconds(trimmed);
    if (seconds == null) {
      throw new BadValueException("not an elapsed time: " + ValueText.shown(text));
    }
    try {
      // Computed times have errors in both directions, as in 0.00029999999999999997.
      BigDecimal exact = seconds.multiply(BigDecimal.valueOf(precision.perSecond()));
      BigDecimal ticks = exact.setScale(0, RoundingMode.HALF_UP);
      long residue = Double.doubleToLongBits(exact.subtract(ticks).doubleValue());
      return Moment.at(Math.addExact(start, ticks.longValueExact()), residue);
    } catch (ArithmeticException e) {
      throw new BadValueException("time out of range: " + ValueText.shown(text));
    }
  }

  /** Returns the seconds of a text such as {@code 26:05} or {@code 0:00:01.5}, or null. */
  public static BigDecimal clockSeconds(String text) {
    Matcher clock = CLOCK.matcher(text);
    if (!clock.matches()) {
      return null;
    }
    long minutes = Long.parseLong(clock.group(1)) * 60 + Long.parseLong(clock.group(2));
    return BigDecimal.valueOf(minutes * 60)
        .add(clock.group(3) == null ? BigDecimal.ZERO : decimal(clock.group(3)));
  }

  private static BigDecimal decimal(String text) {
    return new BigDecimal(text.replace(',', '.'));
  }
}
