package io.sluice.datanode.lineprotocol;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The unit of the timestamps in a text. */
public enum Precision {
  NANOSECONDS(ChronoUnit.NANOS),
  MICROSECONDS(ChronoUnit.MICROS),
  MILLISECONDS(ChronoUnit.MILLIS),
  SECONDS(ChronoUnit.SECONDS),
  MINUTES(ChronoUnit.MINUTES),
  HOURS(ChronoUnit.HOURS),

  /** For transports that cannot state a unit: see {@link #guess}. */
  GUESSED(null);

  private final ChronoUnit unit;

  Precision(ChronoUnit unit) {
    this.unit = unit;
  }

  /**
   * Returns the unit that InfluxDB 1 or 2 calls {@code name}; nanoseconds for the empty name.
   *
   * @throws StatusException 303 for any other name
   */
  public static Precision named(String name) throws StatusException {
    return switch (name) {
      case "", "n", "ns" -> NANOSECONDS;
      case "u", "us", "µ", "µs" -> MICROSECONDS;
      case "ms" -> MILLISECONDS;
      case "s" -> SECONDS;
      case "m" -> MINUTES;
      case "h" -> HOURS;
      default ->
          throw new StatusException(
              StatusCode.ILLEGAL_PARAMETER,
              "The precision '" + name + "' is unknown. Use ns, us, ms, s, m or h.");
    };
  }

  /**
   * Returns the unit in which a timestamp denotes a date between 1973 and 5138. A smaller number
   * counts as milliseconds.
   */
  public static Precision guess(long timestamp) {
    if (timestamp >= 100_000_000_000_000_000L) {
      return NANOSECONDS;
    }
    if (timestamp >= 100_000_000_000_000L) {
      return MICROSECONDS;
    }
    return timestamp >= 100_000_000L && timestamp < 100_000_000_000L ? SECONDS : MILLISECONDS;
  }

  /**
   * Returns the time since 1970 that a number denotes. Throws {@link ArithmeticException} on
   * overflow.
   */
  public Duration sinceEpoch(long timestamp) {
    return Duration.of(timestamp, (this == GUESSED ? guess(timestamp) : this).unit);
  }
}
