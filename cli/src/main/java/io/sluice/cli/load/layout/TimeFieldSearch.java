package io.sluice.cli.load.layout;

import io.sluice.cli.load.layout.TimeFields.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the columns of a table that contain the time. */
final class TimeFieldSearch {
  private static final List<String> CALENDAR_TITLES =
      List.of(
          "year|yyyy|yr|jahr",
          "month|mo|mm|monat",
          "day|dy|dd|tag",
          "hour|hr|hh|stunde|time",
          "minute|mi|mn",
          "second|sec|ss|sekunde");

  /** Unix times since 2001 in any unit, dates in digits, and day numbers with a fraction. */
  private static final String NUMERIC_TIME =
      "1\\d{9}(\\d{3}){0,3}([.,]\\d+)?|20\\d{6}(\\d\\d){0,3}|[345]\\d{4}[.,]\\d+";

  private final SampleColumns columns;
  private final boolean hasHeader;

  TimeFieldSearch(SampleColumns columns, boolean hasHeader) {
    this.columns = columns;
    this.hasHeader = hasHeader;
  }

  /**
   * Finds the fields.
   *
   * @param wanted the column that the user names, or null
   */
  TimeFields find(String wanted) throws BadLayoutException {
    Optional<Integer> found = wanted == null ? dateOrFirst() : Optional.of(columns.named(wanted));
    List<Integer> calendar = calendar();
    if (found.isEmpty() && calendar.size() >= 3) {
      return new TimeFields(Form.CALENDAR, calendar);
    }
    int time = found.orElseGet(this::withoutDates);
    return timeOfDay(time)
        .map(other -> new TimeFields(Form.DAY_AND_TIME, List.of(time, other)))
        .orElseGet(
            () ->
                hasMillisAfter(time)
                    ? new TimeFields(Form.TIME_AND_MILLIS, List.of(time, time + 1))
                    : new TimeFields(Form.SINGLE, List.of(time)));
  }

  private Optional<Integer> dateOrFirst() {
    if (columns.titles().contains("_time")) {
      return Optional.of(columns.titles().indexOf("_time"));
    }
    boolean firstIsNamedTime =
        isTime(0)
            && !columns.mostAre(0, FieldKind.TIME_OF_DAY)
            && !columns.mostAre(0, FieldKind.OTHER);
    if (columns.mostAre(0, FieldKind.DATE) || firstIsNamedTime) {
      return Optional.of(0);
    }
    return columns
        .first(i -> isTime(i) && columns.mostAre(i, FieldKind.DATE))
        .or(() -> columns.first(i -> columns.mostAre(i, FieldKind.DATE)));
  }

  private int withoutDates() {
    if (hasNumericTimes(0)) {
      return columns.first(i -> isTime(i) && hasNumericTimes(i)).orElse(0);
    }
    return columns
        .first(i -> isTime(i) && columns.mostAre(i, FieldKind.NUMBER))
        .or(
            () ->
                columns.first(
                    i -> Titles.mentionsTime(columns.titles().get(i)) && hasNumericTimes(i)))
        .or(() -> columns.countsRows(0) ? afterRowNumbers() : Optional.empty())
        .orElse(0);
  }

  private Optional<Integer> afterRowNumbers() {
    if (columns.titles().size() < 3) {
      return Optional.empty();
    }
    boolean secondIsTime = columns.mostAre(1, FieldKind.TIME_OF_DAY) || hasNumericTimes(1);
    return columns.first(this::isTime).or(() -> Optional.of(1).filter(second -> secondIsTime));
  }

  private List<Integer> calendar() {
    List<Integer> fields = new ArrayList<>();
    for (String titles : CALENDAR_TITLES) {
      Optional<Integer> field =
          columns.first(i -> Titles.plain(columns.titles().get(i)).matches(titles));
      if (field.isEmpty()) {
        break;
      }
      fields.add(field.get());
    }
    return fields;
  }

  /** Finds a column with a time's name, or any if days alone would give several lines one time. */
  private Optional<Integer> timeOfDay(int time) {
    List<String> days = columns.values(time);
    if (columns.most(time, day -> day.indexOf(':') >= 0)) {
      return Optional.empty();
    }
    Predicate<Integer> isClock = i -> i != time && columns.mostAre(i, FieldKind.TIME_OF_DAY);
    String numericClock =
        columns.most(time, day -> day.matches("\\d{5}")) ? "0([.,]\\d+)?" : "[012]\\d([0-5]\\d){2}";
    boolean repeats = days.stream().distinct().count() < days.size();
    Predicate<Integer> isNumericClock =
        i -> i != time && repeats && columns.most(i, text -> text.matches(numericClock));
    return columns
        .first(isClock.or(isNumericClock).and(this::isTime))
        .or(() -> !hasHeader || repeats ? columns.first(isClock) : Optional.empty());
  }

  /** A column named "ms" is an ordinary series unless several lines share a second. */
  private boolean hasMillisAfter(int time) {
    List<String> times = columns.values(time);
    return time + 1 < columns.titles().size()
        && Titles.plain(columns.titles().get(time + 1)).matches("ms|msec|milliseconds?")
        && times.stream().distinct().count() < times.size()
        && columns.most(time, text -> text.matches(".*\\d:\\d\\d:\\d\\d"))
        && columns.most(time + 1, text -> text.matches("\\d{1,3}"));
  }

  private boolean hasNumericTimes(int field) {
    return columns.most(field, text -> text.matches(NUMERIC_TIME));
  }

  private boolean isTime(int field) {
    return Titles.isTime(columns.titles().get(field));
  }
}
