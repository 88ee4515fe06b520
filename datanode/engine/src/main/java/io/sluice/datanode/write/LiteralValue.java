package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.query.expression.Dates;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.time.TimeContext;
import io.sluice.storage.point.SeriesKey;
import java.time.DateTimeException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Converts constants to values of a series' type. */
final class LiteralValue {

  /** A word, or an identifier that happens to have an e among its digits. */
  private static final Pattern STAYS_TEXT = Pattern.compile("Infinity|[eE][-+]?\\d{10}");

  private LiteralValue() {}

  /** Returns the constant that a client's string spells, from which a type can be inferred. */
  static Literal ofText(String text) {
    try {
      Optional<Binary> blob = BlobText.ofSql(text);
      if (blob.isPresent()) {
        return new Literal.Blob(blob.get().getValues());
      }
    } catch (IllegalArgumentException oddDigits) {
      return new Literal.Text(text);
    }
    String trimmed = text.trim();
    if (trimmed.equalsIgnoreCase("true") || trimmed.equalsIgnoreCase("false")) {
      return new Literal.Bool(Boolean.parseBoolean(trimmed.toLowerCase(Locale.ROOT)));
    }
    if (Conversions.isNumber(trimmed) && !STAYS_TEXT.matcher(trimmed).find()) {
      return new Literal.Number(trimmed, Conversions.isInteger(trimmed));
    }
    return new Literal.Text(text);
  }

  /**
   * Converts the constant to {@code type}, in the Java class that log entries use for it.
   *
   * @param base of timestamps that are written as text; null to reject such texts
   * @throws StatusException 507 if it cannot be converted
   */
  static Object as(TSDataType type, Literal literal, SeriesKey series, TimeBase base)
      throws StatusException {
    try {
      Object value =
          switch (type) {
            case BOOLEAN -> Conversions.toBoolean(text(literal));
            case INT32 -> Conversions.toInt(numeric(literal));
            case INT64 -> Conversions.toLong(numeric(literal));
            case TIMESTAMP -> timestamp(literal, base);
            case FLOAT ->
                literal instanceof Literal.Exact integer
                    ? Conversions.toFloat(integer.value())
                    : Conversions.toFloat(numeric(literal));
            case DOUBLE ->
                literal instanceof Literal.Exact integer
                    ? Conversions.toDouble(integer.value())
                    : Conversions.toDouble(numeric(literal));
            case DATE -> date(literal, base);
            case TEXT, STRING -> binary(literal);
            case BLOB -> blob(literal);
            default -> null;
          };
      if (value != null) {
        return value;
      }
    } catch (ArithmeticException | IllegalArgumentException | DateTimeException e) {
      throw notOne(type, literal, series, e);
    }
    throw notOne(type, literal, series, null);
  }

  private static StatusException notOne(
      TSDataType type, Literal literal, SeriesKey series, Exception cause) {
    return new StatusException(
        StatusCode.METADATA_ERROR, LeftOut.inconvertible(series, type, text(literal)), cause);
  }

  private static long timestamp(Literal literal, TimeBase base) {
    OptionalLong date =
        base == null || literal instanceof Literal.Time
            ? OptionalLong.empty()
            : new TimeContext(base, 0).date(text(literal));
    return date.orElseGet(() -> Conversions.toLong(numeric(literal)));
  }

  private static String numeric(Literal literal) {
    if (literal instanceof Literal.Time time) {
      return Long.toString(time.epochMs());
    }
    return text(literal);
  }

  /** A date is taken as it is written, unless {@code now()} or a duration is involved. */
  private static int date(Literal literal, TimeBase base) {
    if (literal instanceof Literal.Time time
        && base != null
        && new TimeContext(base, 0).date(time.text()).isEmpty()) {
      return Dates.toValue(Dates.at(time.epochMs(), base));
    }
    return Dates.toValue(Dates.parse(text(literal)));
  }

  /** Clients that send values as strings write a BLOB as SQL does. */
  private static Binary blob(Literal literal) {
    return BlobText.ofSql(text(literal)).orElseGet(() -> binary(literal));
  }

  private static Binary binary(Literal literal) {
    if (literal instanceof Literal.Blob blob) {
      return new Binary(blob.bytes());
    }
    return new Binary(Conversions.toBytes(text(literal)));
  }

  private static String text(Literal literal) {
    if (literal instanceof Literal.Bool bool) {
      return Boolean.toString(bool.value());
    }
    if (literal instanceof Literal.Number number) {
      return number.text();
    }
    if (literal instanceof Literal.Exact integer) {
      return Long.toString(integer.value());
    }
    if (literal instanceof Literal.Text text) {
      return text.value();
    }
    if (literal instanceof Literal.Time time) {
      return time.text();
    }
    if (literal instanceof Literal.Untyped untyped) {
      return untyped.text();
    }
    return literal instanceof Literal.Blob ? "a blob" : "null";
  }
}
