package io.sluice.common.sync;

import io.sluice.common.time.WeeklyRange;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rates by weekday and time of day. The times are those that a local clock shows, so an hour that
 * daylight saving time repeats has its rate twice. If entries overlap, the first one applies.
 */
public record RateSchedule(List<Entry> entries) {
  public static final RateSchedule NONE = new RateSchedule(List.of());

  /** The rate at which no data is sent. As in a sink's rate limit, 0 means no limit. */
  public static final long PAUSE = -1;

  /** With a lower limit, the gaps between frames would exceed the receiver's time-out. */
  public static final long BYTES_PER_SECOND_MIN = 1_024;

  private static final int ENTRIES_MAX = 32;
  private static final long MS_PER_MINUTE = 60_000;

  /** Two weeks, because daylight saving time can skip a weekly entry once. */
  private static final int SEARCHED_MINUTES = 15 * WeeklyRange.MINUTES_PER_DAY;

  private static final Pattern ENTRY = Pattern.compile(WeeklyRange.SYNTAX + " +(\\S+)");

  /** One range of time and its rate. */
  public record Entry(WeeklyRange range, long bytesPerSecond) {}

  /** Returns the rate at a time, or {@code otherwise} if no entry covers that time. */
  public long rateAt(long timeMs, ZoneId zone, long otherwise) {
    LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(timeMs), zone);
    for (Entry entry : entries) {
      if (entry.range().covers(local)) {
        return entry.bytesPerSecond();
      }
    }
    return otherwise;
  }

  /**
   * Returns the first time, from {@code timeMs} on, that is not in a pause. Empty if the schedule
   * always pauses.
   */
  public OptionalLong resumesAt(long timeMs, ZoneId zone) {
    long at = timeMs;
    for (int i = 0; i < SEARCHED_MINUTES; i++) {
      if (rateAt(at, zone, 0) != PAUSE) {
        return OptionalLong.of(at);
      }
      at = (Math.floorDiv(at, MS_PER_MINUTE) + 1) * MS_PER_MINUTE;
    }
    return OptionalLong.empty();
  }

  /**
   * Parses a text such as {@code mon-fri 08-18 8000; sat,sun 22:30-06 pause}.
   *
   * @throws IllegalArgumentException with advice, if the text is invalid
   */
  public static RateSchedule parse(String text) {
    List<Entry> entries =
        Stream.of(text.toLowerCase(Locale.ROOT).split(";", -1))
            .map(String::strip)
            .filter(entry -> !entry.isEmpty())
            .map(RateSchedule::entry)
            .toList();
    if (entries.isEmpty() || entries.size() > ENTRIES_MAX) {
      throw new IllegalArgumentException(
          "it has " + entries.size() + " entries. Specify 1 to " + ENTRIES_MAX);
    }
    return new RateSchedule(entries);
  }

  private static Entry entry(String text) {
    Matcher parts = ENTRY.matcher(text.replaceAll("\\s+", " "));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "an entry does not consist of days, hours and a rate. Use entries such as 'mon-fri 08-18 8000; sat,sun 00-24 pause'");
    }
    return new Entry(
        WeeklyRange.parse(parts.group(1), parts.group(2), parts.group(3)), rate(parts.group(4)));
  }

  private static long rate(String text) {
    if (text.equals("pause")) {
      return PAUSE;
    }
    if (text.equals("unlimited")) {
      return 0;
    }
    if (text.matches("\\d{1,15}") && Long.parseLong(text) >= BYTES_PER_SECOND_MIN) {
      return Long.parseLong(text);
    }
    throw new IllegalArgumentException(
        "'"
            + text
            + "' is not a rate. Use at least "
            + BYTES_PER_SECOND_MIN
            + " bytes per second, 'unlimited' or 'pause'");
  }
}
