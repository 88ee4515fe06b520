package io.sluice.sql.builder;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.CalendarWindows;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;

/** Builds the windows of GROUP BY that follow the clocks of a time zone. */
final class CalendarBuilder {
  private CalendarBuilder() {}

  static CalendarWindows of(SqlGrammar.ByCalendarContext context, TimePrecision precision) {
    CalendarWindows.Unit unit = unit(context.identifier().getText());
    if ((unit == CalendarWindows.Unit.SHIFT) != (context.shifts() != null)) {
      throw ParseRefusal.semantic(
          "SHIFT, and only SHIFT, takes the times at which windows begin, as in SHIFT('06:00', '14:00', '22:00')");
    }
    var base = new TimeBase(zone(Words.unquoted(context.STRING().getText())), precision);
    return context.shifts() == null
        ? new CalendarWindows(unit, base)
        : new CalendarWindows(unit, base, starts(context.shifts()));
  }

  private static CalendarWindows.Unit unit(String name) {
    for (CalendarWindows.Unit unit : CalendarWindows.Unit.values()) {
      if (unit.name().equalsIgnoreCase(name)) {
        return unit;
      }
    }
    throw ParseRefusal.semantic(
        "GROUP BY with a time zone requires HOUR, SHIFT, DAY, WEEK or MONTH instead of "
            + ParseRefusal.shown(name));
  }

  private static List<LocalTime> starts(SqlGrammar.ShiftsContext shifts) {
    if (shifts.STRING().size() > CalendarWindows.SHIFTS_MAX) {
      throw ParseRefusal.semantic(
          "A day can have at most " + CalendarWindows.SHIFTS_MAX + " shifts");
    }
    return shifts.STRING().stream()
        .map(text -> timeOfDay(Words.unquoted(text.getText())))
        .distinct()
        .sorted()
        .toList();
  }

  private static LocalTime timeOfDay(String text) {
    try {
      return LocalTime.parse(text, CalendarWindows.SHIFT_START);
    } catch (DateTimeException invalid) {
      throw ParseRefusal.semantic(
          "A shift begins at a time from '00:00' to '23:59', not at " + ParseRefusal.shown(text));
    }
  }

  private static ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException unknown) {
      throw ParseRefusal.semantic(
          "Unknown time zone "
              + ParseRefusal.shown(name)
              + ". Use a name such as 'Europe/Berlin' or an offset such as '+08:00'.");
    }
  }
}
