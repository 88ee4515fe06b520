package io.sluice.common.time;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The hours of each week in which something is expected to work, by a local clock. Immutable. */
public final class WeeklyHours {
  private static final int MINUTES_PER_WEEK = 7 * WeeklyRange.MINUTES_PER_DAY;
  private static final int RANGES_MAX = 32;
  private static final int PERIODS_MAX = 1_000;
  private static final Pattern RANGE = Pattern.compile(WeeklyRange.SYNTAX);

  private final String text;
  private final ZoneId zone;

  /** Two weeks from Monday, so that a search need not wrap around. */
  private final BitSet minutes = new BitSet();

  /**
   * Parses a text such as {@code mon-fri 06-22; sat 06-12:30}.
   *
   * @throws IllegalArgumentException with advice, if the text is invalid
   */
  public WeeklyHours(String text, ZoneId zone) {
    this.text = text.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    this.zone = zone;
    List<String> ranges =
        Stream.of(this.text.split(";", -1))
            .map(String::strip)
            .filter(one -> !one.isEmpty())
            .toList();
    if (ranges.isEmpty() || ranges.size() > RANGES_MAX) {
      throw new IllegalArgumentException(
          "it has " + ranges.size() + " entries. Specify 1 to " + RANGES_MAX);
    }
    ranges.forEach(this::add);
  }

  private void add(String entry) {
    Matcher parts = RANGE.matcher(entry);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "an entry does not consist of days and hours. Use entries such as 'mon-fri 06-22; sat 06-12:30'");
    }
    var range = WeeklyRange.parse(parts.group(1), parts.group(2), parts.group(3));
    int length =
        Math.floorMod(range.endMinute() - range.startMinute() - 1, WeeklyRange.MINUTES_PER_DAY) + 1;
    for (DayOfWeek day : range.days()) {
      int start = (day.getValue() - 1) * WeeklyRange.MINUTES_PER_DAY + range.startMinute();
      for (int minute = start; minute < start + length; minute++) {
        minutes.set(minute % MINUTES_PER_WEEK);
        minutes.set(minute % MINUTES_PER_WEEK + MINUTES_PER_WEEK);
      }
    }
  }

  public String text() {
    return text;
  }

  public ZoneId zone() {
    return zone;
  }

  /** Returns the length of these hours in one week. */
  public long weeklyMs() {
    return 60_000L * minutes.cardinality() / 2;
  }

  /** Returns whether a time in epoch milliseconds is within these hours. */
  public boolean includes(long timeMs) {
    return minutes.get(minuteOf(local(timeMs)));
  }

  /**
   * Returns the earliest time from {@code fromMs} on that contains {@code lengthMs} of these hours.
   * The rest of a period that has already begun counts only if it has that length.
   */
  public TimeRange earliest(long fromMs, long lengthMs) {
    long startMs = fromMs;
    if (includes(startMs) && changeAfter(startMs) - startMs <= lengthMs) {
      startMs = changeAfter(startMs);
    }
    startMs = includes(startMs) ? startMs : changeAfter(startMs);
    long periodMs = startMs;
    long leftMs = lengthMs;
    for (int i = 0; i < PERIODS_MAX && changeAfter(periodMs) - periodMs < leftMs; i++) {
      leftMs -= changeAfter(periodMs) - periodMs;
      periodMs = changeAfter(changeAfter(periodMs));
    }
    return new TimeRange(startMs, periodMs + leftMs);
  }

  /** Returns when a period next begins or ends. */
  private long changeAfter(long timeMs) {
    if (minutes.nextClearBit(0) >= MINUTES_PER_WEEK) {
      return Long.MAX_VALUE;
    }
    boolean working = includes(timeMs);
    long changeMs = timeMs;
    // A change of daylight saving time can skip a period, or repeat a local time.
    while (includes(changeMs) == working) {
      int minute = minuteOf(local(changeMs));
      int next = working ? minutes.nextClearBit(minute) : minutes.nextSetBit(minute);
      ZoneOffsetTransition shift = zone.getRules().nextTransition(Instant.ofEpochMilli(changeMs));
      changeMs = Math.floorDiv(changeMs, 60_000) * 60_000 + 60_000L * (next - minute);
      changeMs = shift == null ? changeMs : Math.min(changeMs, 1_000 * shift.toEpochSecond());
    }
    return changeMs;
  }

  private LocalDateTime local(long timeMs) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(timeMs), zone);
  }

  private static int minuteOf(LocalDateTime time) {
    return (time.getDayOfWeek().getValue() - 1) * WeeklyRange.MINUTES_PER_DAY
        + time.getHour() * 60
        + time.getMinute();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof WeeklyHours hours && text.equals(hours.text) && zone.equals(hours.zone);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, zone);
  }
}
