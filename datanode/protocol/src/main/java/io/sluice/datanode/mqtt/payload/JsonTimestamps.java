package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.Precision;
import java.math.BigDecimal;
import java.time.DateTimeException;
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

  private static final long YEAR_2000_SECONDS = 946_684_800;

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
  private static boolean claimsToBeTimestamp(JsonNode value, boolean anyNumber) {
    if (value.isNumber() || (value.isTextual() && NUMBER.matcher(value.textValue()).matches())) {
      return anyNumber || isRecent(value.asDouble());
    }
    return value.isTextual() && DATE_PART.matcher(value.textValue()).find();
  }

  /** A smaller number is more likely a duration, such as a cycle time or an uptime. */
  private static boolean isRecent(double number) {
    return number >= 1
        && Precision.GUESSED.sinceEpoch((long) number).toSeconds() >= YEAR_2000_SECONDS;
  }

  /**
   * Returns the key that holds the timestamp, or null if there is none.
   *
   * @param anyNumber whether a number counts even if it does not denote the year 2000 or later
   */
  static String key(JsonNode json, boolean anyNumber) {
    for (String key : KEYS) {
      for (Map.Entry<String, JsonNode> member : json.properties()) {
        JsonNode value = member.getValue();
        if (member.getKey().equalsIgnoreCase(key) && claimsToBeTimestamp(value, anyNumber)) {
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
  static ReadingTime read(
      JsonNode value,
      Precision declared,
      TimePrecision stored,
      Function<LocalDateTime, ReadingTime> local)
      throws MalformedPayloadException {
    String text = value.asText();
    try {
      if (!value.isTextual() || NUMBER.matcher(text).matches()) {
        return ReadingTime.of(ofNumber(new BigDecimal(text), declared), stored);
      }
      TemporalAccessor time =
          ISO_8601.parseBest(text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from);
      return time instanceof LocalDateTime withoutOffset
          ? local.apply(withoutOffset)
          : ReadingTime.of(Instant.from(time), stored);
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

  private static Instant ofNumber(BigDecimal number, Precision declared) {
    long whole = number.toBigInteger().longValueExact();
    Precision unit = declared == Precision.GUESSED ? Precision.guess(whole) : declared;
    BigDecimal fraction = number.subtract(BigDecimal.valueOf(whole));
    long nanos = fraction.multiply(BigDecimal.valueOf(unit.sinceEpoch(1).toNanos())).longValue();
    return Instant.EPOCH.plus(unit.sinceEpoch(whole)).plusNanos(nanos);
  }
}
