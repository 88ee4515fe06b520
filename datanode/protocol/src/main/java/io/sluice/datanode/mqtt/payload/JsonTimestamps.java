package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.Precision;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds and reads the timestamp of a plain JSON object. */
final class JsonTimestamps {
  /** In the order of preference, and in any case. */
  private static final List<String> KEYS = List.of("timestamp", "time", "ts");

  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}(\\.\\d{1,9})?");

  private static final DateTimeFormatter ISO_8601 =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("[XXX][XX][X]")
          .toFormatter(Locale.ROOT);

  /** A year, or three numbers as in a date. */
  private static final Pattern DATE_PART =
      Pattern.compile("(?<![.,\\d])\\d{4}|\\d[-./]\\w{1,9}[-./]\\d");

  private JsonTimestamps() {}

  /** A text without a date, such as "17:42" or "", is an ordinary value. */
  private static boolean claimsToBeTimestamp(JsonNode value) {
    return value.isNumber()
        || (value.isTextual()
            && (NUMBER.matcher(value.textValue()).matches()
                || DATE_PART.matcher(value.textValue()).find()));
  }

  /** Returns the key that holds the timestamp, or null if there is none. */
  static String key(JsonNode json) {
    for (String key : KEYS) {
      for (Map.Entry<String, JsonNode> member : json.properties()) {
        JsonNode value = member.getValue();
        if (member.getKey().equalsIgnoreCase(key) && claimsToBeTimestamp(value)) {
          return member.getKey();
        }
      }
    }
    return null;
  }

  /**
   * Converts a date and time, or a number.
   *
   * @param local interprets a text without an offset
   */
  static long read(
      JsonNode value,
      Precision declared,
      TimePrecision stored,
      Function<LocalDateTime, Instant> local)
      throws MalformedPayloadException {
    String text = value.asText();
    try {
      if (!value.isTextual() || NUMBER.matcher(text).matches()) {
        return ofNumber(new BigDecimal(text), declared, stored);
      }
      TemporalAccessor time =
          ISO_8601.parseBest(text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from);
      return stored.timestamp(
          time instanceof LocalDateTime withoutOffset
              ? local.apply(withoutOffset)
              : Instant.from(time));
    } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
      throw new MalformedPayloadException(
          value,
          "a timestamp%s. Send the time since 1970 or a text like 2025-06-01T12:00:00Z"
              .formatted(
                  e instanceof ArithmeticException && stored != TimePrecision.MILLISECOND
                      ? " in the range of " + stored.plural()
                      : ""),
          e);
    }
  }

  private static long ofNumber(BigDecimal number, Precision declared, TimePrecision stored) {
    long whole = number.toBigInteger().longValueExact();
    Precision unit = declared == Precision.GUESSED ? Precision.guess(whole) : declared;
    BigDecimal fraction = number.subtract(BigDecimal.valueOf(whole));
    long nanos =
        fraction.abs().multiply(BigDecimal.valueOf(unit.sinceEpoch(1).toNanos())).longValue();
    return Math.addExact(
        stored.ticks(unit.sinceEpoch(whole)),
        fraction.signum() * stored.ticks(Duration.ofNanos(nanos)));
  }
}
