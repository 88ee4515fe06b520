package io.sluice.cli.load.layout;

import io.sluice.cli.value.TimeUnit;
import io.sluice.cli.value.ValueText;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the unit of a time column's numbers, from the size of all of them. */
final class NumberTimes {
  /** A spreadsheet's day numbers of the years 1954 to 2064. */
  private static final double DAYS_MIN = 20_000;

  private static final double DAYS_MAX = 60_000;

  /** The year 1990. Nothing but a clock near 1970 ends before it. */
  private static final double SECONDS_LAST_MIN = 631_152_000;

  /** The first number of a unit, for a message about two. */
  private record First(long line, String text) {}

  private final Map<TimeUnit, First> units = new EnumMap<>(TimeUnit.class);
  private long count;
  private long fractions;
  private long inRangeOfDays;
  private double smallMax = Double.NEGATIVE_INFINITY;
  private double sizedMin = Double.POSITIVE_INFINITY;
  private double sizedMax = Double.NEGATIVE_INFINITY;

  /**
   * Looks at one time.
   *
   * @param text as {@link ValueText#isDecimal} knows it
   */
  void see(long line, String text) {
    double number = Double.parseDouble(text);
    if (!Double.isFinite(number)) {
      return;
    }
    count++;
    fractions += number == Math.rint(number) ? 0 : 1;
    inRangeOfDays += number > DAYS_MIN && number < DAYS_MAX ? 1 : 0;
    TimeUnit unit = TimeUnit.ofSize(number);
    if (unit == null && text.indexOf('.') > 0 && number > DAYS_MIN && number < DAYS_MAX) {
      unit = TimeUnit.DAYS;
    }
    if (unit == null) {
      smallMax = Math.max(smallMax, number);
    } else {
      units.putIfAbsent(unit, new First(line, text));
      sizedMin = Math.min(sizedMin, number);
      sizedMax = Math.max(sizedMax, number);
    }
  }

  /** Returns whether the numbers would be recent if they counted 100 ns from the year 1 or 1601. */
  boolean mayBeTicks() {
    return (sizedMin > 6.3e17 && sizedMax < 6.5e17) || (sizedMin > 1.25e17 && sizedMax < 1.45e17);
  }

  long count() {
    return count;
  }

  /**
   * Whether all numbers are a spreadsheet's day numbers.
   *
   * @param expected whether whole numbers count too
   */
  boolean areDays(boolean expected) {
    return inRangeOfDays == count && (expected || fractions > 0);
  }

  /**
   * Whether the numbers are too small for dates and count from an unknown start.
   *
   * @param expected whether the header says so; otherwise many fractions do
   */
  boolean areDurations(boolean expected) {
    boolean small = units.keySet().stream().allMatch(unit -> unit == TimeUnit.DAYS);
    return small && (expected || (fractions * 4 > count && inRangeOfDays * 2 < count));
  }

  /**
   * The unit that fits all numbers.
   *
   * @param server the unit of numbers near 1970
   * @throws BadLayoutException if several or none fit
   */
  TimeUnit unit(TimeUnit server) throws BadLayoutException {
    First day = units.get(TimeUnit.DAYS);
    if (day != null) {
      throw new BadLayoutException(
          shown(day)
              + " looks like a spreadsheet's day number: format the cells as date and time, or say"
              + " --time-unit days");
    }
    if (isNear1970()) {
      return server;
    }
    if (units.size() > 1) {
      throw new BadLayoutException(
          "times in several units ("
              + units.values().stream().map(NumberTimes::shown).collect(Collectors.joining(", "))
              + "): say which by --time-unit s, ms, us or ns");
    }
    return units.keySet().iterator().next();
  }

  private boolean isNear1970() {
    // A clock that is set after some lines jumps further than all that follows.
    boolean jumps = sizedMin - smallMax > sizedMax - sizedMin;
    return !jumps || sizedMax < SECONDS_LAST_MIN;
  }

  private static String shown(First first) {
    return "line " + first.line() + ": " + ValueText.shown(first.text());
  }
}
