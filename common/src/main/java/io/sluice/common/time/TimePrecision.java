package io.sluice.common.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The unit of a cluster's timestamps (ADR 86). Timestamps and the distances between them, called
 * <i>ticks</i>, are plain numbers in this unit. Every conversion between them and clocks, dates or
 * milliseconds goes through this type.
 */
public enum TimePrecision {
  MILLISECOND("ms", 1, 3),
  MICROSECOND("us", 2, 6),
  NANOSECOND("ns", 3, 9);

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final String word;
  private final int code;
  private final int digits;
  private final long perSecond;

  TimePrecision(String word, int code, int digits) {
    this.word = word;
    this.code = code;
    this.digits = digits;
    this.perSecond = (long) Math.pow(10, digits);
  }

  /**
   * Returns the precision for {@code ms}, {@code us} or {@code ns}. Null means milliseconds,
   * because peers that know nothing else do not name it.
   *
   * @throws IllegalArgumentException for another word
   */
  public static TimePrecision ofWord(String word) {
    return switch (word == null ? "ms" : word) {
      case "ms" -> MILLISECOND;
      case "us" -> MICROSECOND;
      case "ns" -> NANOSECOND;
      default -> throw new IllegalArgumentException("unknown timestamp precision: " + word);
    };
  }

  /** Returns the precision with a stored or transmitted code. */
  public static Optional<TimePrecision> ofCode(int code) {
    return Arrays.stream(values()).filter(one -> one.code == code).findFirst();
  }

  /** Returns the value of {@code timestamp_precision}. */
  public String word() {
    return word;
  }

  /** Returns the name of the unit in messages, such as "microseconds". */
  public String plural() {
    return name().toLowerCase(Locale.ROOT) + "s";
  }

  public int code() {
    return code;
  }

  /** Returns the number of digits after the decimal point of a second. */
  public int digits() {
    return digits;
  }

  public long perSecond() {
    return perSecond;
  }

  public boolean isFinerThan(TimePrecision other) {
    return digits > other.digits;
  }

  /**
   * Returns the timestamp at or before an instant.
   *
   * @throws ArithmeticException if there is none. Nanoseconds cover the years 1677 to 2262.
   */
  public long timestamp(Instant instant) {
    return ticks(instant.getEpochSecond(), instant.getNano());
  }

  /**
   * Like {@link #timestamp}, but returns the first or last timestamp for an instant beyond them.
   */
  public long nearestTimestamp(Instant instant) {
    try {
      return timestamp(instant);
    } catch (ArithmeticException beyondRange) {
      return instant.getEpochSecond() < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }

  public Instant instant(long timestamp) {
    return Instant.ofEpochSecond(
        Math.floorDiv(timestamp, perSecond), Math.floorMod(timestamp, perSecond) * nanosPerTick());
  }

  /**
   * Returns the whole ticks of a duration.
   *
   * @throws ArithmeticException if they exceed a long
   */
  public long ticks(Duration duration) {
    return ticks(duration.getSeconds(), duration.getNano());
  }

  /** Converts a time or duration in milliseconds. A result beyond the range is cut off there. */
  public long fromMs(long ms) {
    return nearestTimestamp(MILLISECOND.instant(ms));
  }

  /** Converts a timestamp or ticks to milliseconds, rounding down. */
  public long toMs(long ticks) {
    return Math.floorDiv(ticks, perSecond / MILLISECOND.perSecond);
  }

  private long ticks(long seconds, int nanos) {
    // Borrowing a second keeps the earliest timestamps from overflowing.
    int borrowed = seconds < 0 ? 1 : 0;
    return Math.addExact(
        Math.multiplyExact(seconds + borrowed, perSecond),
        nanos / nanosPerTick() - borrowed * perSecond);
  }

  private long nanosPerTick() {
    return NANOS_PER_SECOND / perSecond;
  }

  /** Describes a time range in UTC, for a message that has no session. */
  public String describe(TimeRange times) {
    return times.describe(time -> instant(time).toString());
  }
}
