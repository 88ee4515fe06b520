package io.sluice.common.config;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses the backups to keep. It counts backups and ignores their age, so that a jump of the clock
 * removes at most one for each rule.
 */
public record BackupRetention(Map<Period, Integer> counts) {
  private static final Pattern RULE =
      Pattern.compile("([1-9]\\d{0,2})(?:\\s*(LATEST|HOURLY|DAILY|WEEKLY|MONTHLY))?");

  /** A rule keeps the last backup of each of its periods, which are in UTC. */
  public enum Period {
    LATEST,
    HOURLY,
    DAILY,
    WEEKLY,
    MONTHLY;

    private long of(int number, long atMs) {
      LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(atMs), ZoneOffset.UTC);
      return switch (this) {
        case LATEST -> number;
        case HOURLY -> atMs / 3_600_000;
        case DAILY -> day.toEpochDay();
        case WEEKLY -> day.with(DayOfWeek.MONDAY).toEpochDay();
        case MONTHLY -> day.withDayOfMonth(1).toEpochDay();
      };
    }
  }

  /** Parses a value of {@code backup_keep}. */
  public static BackupRetention parse(String text) {
    Map<Period, Integer> counts = new EnumMap<>(Period.class);
    for (String rule : text.split(",", -1)) {
      Matcher parts = RULE.matcher(rule.strip().toUpperCase(Locale.ROOT));
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "'%s' is not a number from 1 to 999 followed by latest, hourly, daily, weekly or monthly"
                .formatted(rule.strip()));
      }
      counts.merge(
          parts.group(2) == null ? Period.LATEST : Period.valueOf(parts.group(2)),
          Integer.parseInt(parts.group(1)),
          Math::max);
    }
    return new BackupRetention(counts);
  }

  /**
   * Returns the numbers of the backups to keep, given the time of each. They include the highest.
   */
  public Set<Integer> kept(NavigableMap<Integer, Long> timesMs) {
    Set<Integer> kept = new HashSet<>();
    counts.forEach(
        (period, count) -> {
          Set<Long> seen = new HashSet<>();
          timesMs
              .descendingMap()
              .forEach(
                  (number, atMs) -> {
                    if (seen.size() < count && seen.add(period.of(number, atMs))) {
                      kept.add(number);
                    }
                  });
        });
    return kept;
  }
}
