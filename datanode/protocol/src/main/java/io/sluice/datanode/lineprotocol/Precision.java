package io.sluice.datanode.lineprotocol;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;

/** The unit of the timestamps in a text. */
public enum Precision {
  NANOSECONDS(1),
  MICROSECONDS(1_000),
  MILLISECONDS(1_000_000),
  SECONDS(1_000_000_000),
  MINUTES(60_000_000_000L),
  HOURS(3_600_000_000_000L),

  /** For transports that cannot state a unit: see {@link #guess}. */
  GUESSED(0);

  private static final long NANOS_PER_MS = 1_000_000;

  private final long nanos;

  Precision(long nanos) {
    this.nanos = nanos;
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

  /** Rounds down to milliseconds. Throws {@link ArithmeticException} on overflow. */
  public long toMillis(long timestamp) {
    if (this == GUESSED) {
      return guess(timestamp).toMillis(timestamp);
    }
    return nanos < NANOS_PER_MS
        ? Math.floorDiv(timestamp, NANOS_PER_MS / nanos)
        : Math.multiplyExact(timestamp, nanos / NANOS_PER_MS);
  }

  /** Returns the nanoseconds that {@link #toMillis} cuts off. */
  int nanosOfMilli(long timestamp) {
    if (this == GUESSED) {
      return guess(timestamp).nanosOfMilli(timestamp);
    }
    return nanos < NANOS_PER_MS
        ? (int) (Math.floorMod(timestamp, NANOS_PER_MS / nanos) * nanos)
        : 0;
  }
}
