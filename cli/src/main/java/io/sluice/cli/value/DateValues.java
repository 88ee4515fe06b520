package io.sluice.cli.value;

import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/**
 * Reads the values of DATE and TIMESTAMP columns.
 *
 * @param forms those that the file may use in addition to ISO 8601
 */
public record DateValues(TimeText times, List<TimeReading> forms) {
  /** Accepts all common forms, but only one order of day and month if {@code known} has one. */
  public static DateValues like(Optional<DateForm> known, TimeText times) {
    Set<DateForm> orders = EnumSet.of(DateForm.DAY_FIRST, DateForm.MONTH_FIRST);
    Set<DateForm> forms = EnumSet.allOf(DateForm.class);
    known
        .filter(orders::contains)
        .ifPresent(order -> forms.removeIf(form -> orders.contains(form) && form != order));
    return new DateValues(times, forms.stream().map(form -> form.reading(times)).toList());
  }

  /** Accepts a pattern of the user, with or without its time of day. */
  public static DateValues ofPattern(String pattern, TimeText times) {
    String day = pattern.replaceFirst("(,? +|'T')[Hh][^\\]']*$", "");
    return new DateValues(
        times, List.of(DateForm.ofPattern(pattern, times), DateForm.ofPattern(day, times)));
  }

  /** Reads a value of either type. */
  public Object read(String text, TSDataType type) throws BadValueException {
    try {
      return ValueText.read(text, type, times);
    } catch (BadValueException notIso) {
      List<Long> meanings =
          forms.stream().flatMap(form -> meaning(form, text).stream()).distinct().toList();
      if (meanings.isEmpty()) {
        throw notIso;
      } else if (meanings.size() > 1) {
        throw new BadValueException(
            ValueText.shown(text) + " can have the day or the month first. Write it as yyyy-MM-dd");
      } else if (type == TSDataType.TIMESTAMP) {
        return meanings.get(0);
      }
      ZonedDateTime time = times.precision().instant(meanings.get(0)).atZone(times.zone());
      if (!time.isEqual(time.toLocalDate().atStartOfDay(times.zone()))) {
        throw notIso;
      }
      return time.toLocalDate();
    }
  }

  private static Optional<Long> meaning(TimeReading form, String text) {
    try {
      return Optional.of(form.read(text));
    } catch (BadValueException otherForm) {
      return Optional.empty();
    }
  }
}
