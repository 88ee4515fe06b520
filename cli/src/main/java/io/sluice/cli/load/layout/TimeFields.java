package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.value.ElapsedTime;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The fields of a line that together give its time.
 *
 * @param fields their positions, in the order that {@code form} describes
 */
public record TimeFields(Form form, List<Integer> fields) {
  private static final Pattern DAY_NUMBER = Pattern.compile("\\d{5}");
  private static final BigDecimal SECONDS_PER_DAY = BigDecimal.valueOf(86_400);
  private static final String[] CALENDAR_SEPARATORS = {"", "-", "-", " ", ":", ":"};

  /** How the time is spread over the fields. */
  public enum Form {
    SINGLE,
    DAY_AND_TIME,
    /** A time in whole seconds, and its milliseconds. */
    TIME_AND_MILLIS,
    /** Year, month and day, and optionally hour, minute and second. */
    CALENDAR
  }

  /** Returns the time of a line as one text. */
  String text(List<CsvField> line) {
    return switch (form) {
      case SINGLE -> line.get(fields.get(0)).text();
      case DAY_AND_TIME -> dayAndTime(part(line, 0), part(line, 1));
      case TIME_AND_MILLIS -> part(line, 0) + '.' + padded(part(line, 1), 3);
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
    for (int i = 0; i < fields.size(); i++) {
      text.append(CALENDAR_SEPARATORS[i]).append(padded(part(line, i), 2));
    }
    boolean endsWithHour = fields.size() == 4 && part(line, 3).indexOf(':') < 0;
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
