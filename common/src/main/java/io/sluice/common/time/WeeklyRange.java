package io.sluice.common.time;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The same hours on some days of each week, by a local clock.
 *
 * @param days the days on which the range begins
 * @param endMinute exclusive; on the next day if it is less than {@code startMinute}
 */
public record WeeklyRange(Set<DayOfWeek> days, int startMinute, int endMinute) {
  /**
   * Matches a range such as {@code mon-fri 08-17:30}, with a group for each argument of {@link
   * #parse}.
   */
  public static final String SYNTAX = "([a-z][a-z, -]*?) +([\\d:]+) *- *([\\d:]+)";

  public static final int MINUTES_PER_DAY = 24 * 60;

  private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
  private static final Pattern TIME = Pattern.compile("([01]?\\d|2[0-4])(?::([0-5]\\d))?");

  public boolean covers(LocalDateTime time) {
    int minute = time.getHour() * 60 + time.getMinute();
    if (minute >= startMinute) {
      return days.contains(time.getDayOfWeek()) && (minute < endMinute || endMinute < startMinute);
    }
    return endMinute < startMinute
        && minute < endMinute
        && days.contains(time.getDayOfWeek().minus(1));
  }

  /**
   * Parses the parts of a range, in lower case.
   *
   * @throws IllegalArgumentException with advice, if a part is invalid
   */
  public static WeeklyRange parse(String days, String from, String to) {
    int start = minute(from);
    int end = minute(to);
    if (start == end || start == MINUTES_PER_DAY) {
      throw new IllegalArgumentException(
          "the range %s-%s is empty or begins at 24. Use 00-24 for a whole day"
              .formatted(from, to));
    }
    return new WeeklyRange(days(days), start, end);
  }

  private static Set<DayOfWeek> days(String list) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    for (String range : (list.equals("daily") ? "mon-sun" : list).split(",", -1)) {
      String[] ends = range.split("-", 2);
      DayOfWeek last = day(ends[ends.length - 1]);
      for (DayOfWeek day = day(ends[0]); day != last; day = day.plus(1)) {
        days.add(day);
      }
      days.add(last);
    }
    return Set.copyOf(days);
  }

  private static DayOfWeek day(String name) {
    int index = DAYS.indexOf(name.strip());
    if (index < 0) {
      throw new IllegalArgumentException(
          "'" + name.strip() + "' is not a day. Use " + String.join(", ", DAYS) + " or daily");
    }
    return DayOfWeek.of(index + 1);
  }

  private static int minute(String time) {
    Matcher parts = TIME.matcher(time);
    if (parts.matches()) {
      int minute =
          Integer.parseInt(parts.group(1)) * 60
              + (parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2)));
      if (minute <= MINUTES_PER_DAY) {
        return minute;
      }
    }
    throw new IllegalArgumentException(
        "'" + time + "' is not a time of day. Use a time from 00 to 24, such as 08 or 17:30");
  }
}
