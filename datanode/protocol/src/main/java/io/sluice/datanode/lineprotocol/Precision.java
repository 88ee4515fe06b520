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
  HOURS(3_600_000_000_000L);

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

  /** Rounds down to milliseconds. Throws {@link ArithmeticException} on overflow. */
  long toMillis(long timestamp) {
    return nanos < NANOS_PER_MS
        ? Math.floorDiv(timestamp, NANOS_PER_MS / nanos)
        : Math.multiplyExact(timestamp, nanos / NANOS_PER_MS);
  }

  /** Returns the nanoseconds that {@link #toMillis} cuts off. */
  int nanosOfMilli(long timestamp) {
    return nanos < NANOS_PER_MS
        ? (int) (Math.floorMod(timestamp, NANOS_PER_MS / nanos) * nanos)
        : 0;
  }
}
