package io.sluice.common.time;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** Relates timestamps to the calendar of a time zone. */
public record TimeBase(ZoneId zone, TimePrecision precision) {
  /** For the readings of clocks. */
  public static final TimeBase UTC_MS = new TimeBase(ZoneOffset.UTC, TimePrecision.MILLISECOND);

  private static final Map<TimePrecision, DateTimeFormatter> FORMATS =
      Arrays.stream(TimePrecision.values())
          .collect(
              Collectors.toUnmodifiableMap(
                  unit -> unit,
                  unit ->
                      DateTimeFormatter.ofPattern(
                          "uuuu-MM-dd'T'HH:mm:ss." + "S".repeat(unit.digits()))));

  public ZonedDateTime dateTime(long timestamp) {
    return precision.instant(timestamp).atZone(zone);
  }

  /**
   * Returns the timestamp at or before a time.
   *
   * @throws ArithmeticException if the precision has none
   */
  public long timestamp(ZonedDateTime time) {
    return precision.timestamp(time.toInstant());
  }

  /**
   * Formats a timestamp as SHOW statements do, with all digits of its precision. A time that the
   * clocks repeat has its offset.
   */
  public String shown(long timestamp) {
    ZonedDateTime time = dateTime(timestamp);
    boolean repeats = zone.getRules().getValidOffsets(time.toLocalDateTime()).size() > 1;
    return FORMATS.get(precision).format(time) + (repeats ? time.getOffset() : "");
  }
}
