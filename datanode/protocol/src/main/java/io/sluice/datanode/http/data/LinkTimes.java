package io.sluice.datanode.http.data;

import io.sluice.common.time.DurationSyntax;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.http.HttpException;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.time.DurationText;
import io.sluice.sql.time.TimeContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the times and durations among the parameters of a link. */
final class LinkTimes {
  private static final Pattern DURATION = Pattern.compile("[0-9a-z]++");

  private static final Pattern RELATIVE = Pattern.compile("now|(?:now)?-(" + DURATION + ")");

  /** In a URL, the plus sign of an offset stands for a space. */
  private static final Pattern OFFSET_WITHOUT_SIGN = Pattern.compile("(:[\\d.]+) (\\d\\d:\\d\\d)$");

  private static final Map<String, CalendarWindows.Unit> CALENDAR_UNITS =
      Map.of(
          "hour", CalendarWindows.Unit.HOUR,
          "day", CalendarWindows.Unit.DAY,
          "week", CalendarWindows.Unit.WEEK,
          "month", CalendarWindows.Unit.MONTH);

  private static final String EVERY_ADVICE =
      "Use a duration such as 15m, or hour, day, week or month, or the starts of shifts, such as"
          + " 06:00,14:00,22:00.";

  private final LinkParameters parameters;
  private final TimeContext context;

  LinkTimes(LinkParameters parameters, TimePrecision precision, Instant now) throws HttpException {
    this.parameters = parameters;
    try {
      ZoneId zone = ZoneId.of(parameters.get("zone", "UTC").replace(' ', '+'));
      this.context = TimeContext.at(new TimeBase(zone, precision), now);
    } catch (DateTimeException e) {
      throw parameters.invalid(
          "zone", "Use a name such as Europe/Berlin or an offset like -05:00.");
    }
  }

  TimeBase base() {
    return context.base();
  }

  /** Returns the range of a table that requires {@code from}, and ends now by default. */
  TimeRange range() throws HttpException {
    parameters.require("from", "-7d");
    return between(time("from"), time("to"));
  }

  /** Returns a range that is open where the link has no {@code from} or {@code to}. */
  TimeRange openRange() throws HttpException {
    long from = parameters.has("from") ? time("from") : Long.MIN_VALUE;
    return parameters.has("to") ? between(from, time("to")) : new TimeRange(from, Long.MAX_VALUE);
  }

  private TimeRange between(long from, long to) throws HttpException {
    // A range from today until now is empty at midnight, which is no mistake.
    if (from > to || (from == to && parameters.has("to"))) {
      throw HttpException.badRequest(
          "The time range begins at %s, which is not before its end at %s. Change from or to. For one day, to must be the next day."
              .formatted(base().shown(from), base().shown(to)));
    }
    return new TimeRange(from, Long.MAX_VALUE).intersect(TimeRange.before(to));
  }

  private long time(String name) throws HttpException {
    String text = parameters.get(name, "now");
    Matcher relative = RELATIVE.matcher(text);
    if (relative.matches()) {
      try {
        Optional<Long> time =
            DurationSyntax.parts(text.equals("now") ? "" : relative.group(1)).map(this::ago);
        if (time.isPresent()) {
          return time.get();
        }
      } catch (ParseRefusal | ArithmeticException | DateTimeException | NumberFormatException e) {
        throw parameters.invalid(name, "Use a shorter duration.");
      }
    }
    if (text.equals("today")) {
      return new CalendarWindows(CalendarWindows.Unit.DAY, base()).start(context.now());
    }
    return context
        .date(OFFSET_WITHOUT_SIGN.matcher(text).replaceFirst("$1+$2"))
        .orElseThrow(
            () ->
                parameters.invalid(
                    name,
                    "Use a date or time such as 2026-03-01 or 2026-03-01T08:00, now, today, or an"
                        + " offset such as -90m, -7d or -6mo."
                        + (base().precision() == TimePrecision.NANOSECOND
                            ? " Nanoseconds cover the years 1678 to 2261."
                            : "")));
  }

  /** Days and weeks follow the calendar too, so that {@code -1d} is always on the previous day. */
  private long ago(List<DurationSyntax.Part> parts) {
    long time = context.now();
    for (DurationSyntax.Part part : parts) {
      time =
          part.unit().isDateBased()
              ? base().timestamp(base().dateTime(time).minus(part.amount(), part.unit()))
              : DurationText.shift(time, -1, part, base());
    }
    return time;
  }

  /**
   * Returns the windows. A start that moves with the clock is rounded down to a window's start, so
   * that every refresh has the same timestamps.
   */
  GroupBy.Windows windows() throws HttpException {
    TimeRange times = range();
    CalendarWindows calendar = calendar(parameters.require("every", "1h"));
    CalendarDuration length =
        calendar == null
            ? new CalendarDuration(0, ticks("every", EVERY_ADVICE))
            : calendar.nominalLength();
    if (RELATIVE.matcher(parameters.get("from", "")).matches()) {
      long first =
          calendar == null
              ? times.first() - Math.floorMod(times.first(), length.ticks())
              : calendar.start(times.first());
      // The subtraction overflows if the window would begin before the first timestamp.
      times = new TimeRange(Math.min(first, times.first()), times.last());
    }
    return new GroupBy.Windows(times, length, length, /* endsIncluded= */ false, calendar);
  }

  /** Returns null unless the windows follow the clocks of the zone. */
  private CalendarWindows calendar(String every) throws HttpException {
    if (!every.contains(":")) {
      CalendarWindows.Unit unit = CALENDAR_UNITS.get(every);
      return unit == null ? null : new CalendarWindows(unit, base());
    }
    try {
      List<LocalTime> starts =
          Stream.of(every.split(",", -1))
              .map(start -> LocalTime.parse(start.strip(), CalendarWindows.SHIFT_START))
              .distinct()
              .sorted()
              .toList();
      if (starts.size() > CalendarWindows.SHIFTS_MAX) {
        throw parameters.invalid(
            "every", "A day can have at most %d shifts.".formatted(CalendarWindows.SHIFTS_MAX));
      }
      return new CalendarWindows(CalendarWindows.Unit.SHIFT, base(), starts);
    } catch (DateTimeException e) {
      throw parameters.invalid("every", EVERY_ADVICE);
    }
  }

  Holding holding() throws HttpException {
    String text = parameters.get("hold", "auto");
    String advice = "Use true, false, auto, or the longest time that a value lasts, such as 10m.";
    Hold hold =
        switch (text) {
          case "false" -> null;
          case "true", "auto" -> new Hold(Hold.UNLIMITED, context.now());
          default -> new Hold(ticks("hold", advice), context.now());
        };
    return new Holding(hold, text.equals("auto"));
  }

  /** Returns a positive duration of fixed length. */
  long ticks(String name, String advice) throws HttpException {
    String text = parameters.get(name, "");
    OptionalLong ticks =
        DURATION.matcher(text).matches()
            ? DurationText.fixedTicks(text, base().precision())
            : OptionalLong.empty();
    return ticks.orElseThrow(() -> parameters.invalid(name, advice));
  }
}
