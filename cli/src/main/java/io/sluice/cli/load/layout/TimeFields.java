package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.value.ElapsedTime;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fields of a line that together give its time.
 *
 * @param fields their positions, in the order that {@code form} describes
 * @param withMillis whether the last of them has the milliseconds, in addition to the form
 */
public record TimeFields(Form form, List<Integer> fields, boolean withMillis) {
  private static final Pattern SECONDS = Pattern.compile("\\d:\\d\\d:\\d\\d(?![.,]?\\d)");
  private static final Pattern DAY_NUMBER = Pattern.compile("\\d{5}");
  private static final BigDecimal SECONDS_PER_DAY = BigDecimal.valueOf(86_400);
  private static final String[] CALENDAR_SEPARATORS = {"", "-", "-", " ", ":", ":"};

  /** How the time is spread over the fields. */
  public enum Form {
    SINGLE,
    DAY_AND_TIME,
    /** One of the above, followed by AM or PM. */
    HALF_OF_DAY,
    /** Year, month and day, and optionally hour, minute and second. */
    CALENDAR
  }

  TimeFields(Form form, List<Integer> fields) {
    this(form, fields, false);
  }

  /** Adds the field that has the milliseconds. */
  TimeFields withMillisIn(int field) {
    return new TimeFields(form, Stream.concat(fields.stream(), Stream.of(field)).toList(), true);
  }

  /** Returns whether a line's time has whole seconds, to which milliseconds can be added. */
  boolean hasWholeSeconds(List<CsvField> line) {
    return Collections.max(fields) < line.size() && SECONDS.matcher(text(line)).find();
  }

  /** Returns the time of a line as one text. */
  String text(List<CsvField> line) {
    String time = withoutMillis(line);
    if (!withMillis) {
      return time;
    }
    String millis = part(line, fields.size() - 1);
    Matcher seconds = SECONDS.matcher(time);
    // Any other combination must be rejected as a time.
    return seconds.find() && millis.matches("\\d{1,3}")
        ? time.substring(0, seconds.end()) + '.' + padded(millis, 3) + time.substring(seconds.end())
        : time + " + '" + millis + "' ms";
  }

  private String withoutMillis(List<CsvField> line) {
    return switch (form) {
      case SINGLE -> line.get(fields.get(0)).text();
      case DAY_AND_TIME -> dayAndTime(part(line, 0), part(line, 1));

      case HALF_OF_DAY ->
          IntStream.range(0, fields.size() - (withMillis ? 1 : 0))
              .mapToObj(i -> part(line, i))
              .collect(Collectors.joining(" "));
      case CALENDAR -> calendar(line);
    };
  }

  private static String dayAndTime(String day, String time) {
    if (DAY_NUMBER.matcher(day).matches()) {
      if (time.matches("0([.,]\\d+)?")) {
        return day + time.substring(1);
      }
      BigDecimal seconds = ElapsedTime.clockSeconds(time);
      if (seconds != null) {
        BigDecimal fraction = seconds.divide(SECONDS_PER_DAY, MathContext.DECIMAL64);
        return new BigDecimal(day).add(fraction).toPlainString();
      }
    }
    return day + ' ' + time;
  }

  private String calendar(List<CsvField> line) {
    StringBuilder text = new StringBuilder();
    int count = fields.size() - (withMillis ? 1 : 0);
    for (int i = 0; i < count; i++) {
      text.append(CALENDAR_SEPARATORS[i]).append(padded(part(line, i), 2));
    }
    boolean endsWithHour = count == 4 && part(line, 3).indexOf(':') < 0;
    return endsWithHour ? text + ":00" : text.toString();
  }

  private String part(List<CsvField> line, int index) {
    return line.get(fields.get(index)).text().strip();
  }

  /** An empty field stays empty, so that the time is rejected. */
  private static String padded(String digits, int length) {
    return digits.isEmpty() ? "" : "0".repeat(Math.max(0, length - digits.length())) + digits;
  }
}
