package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Dates;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.time.TimeContext;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Converts constants to values of a series' type. */
final class LiteralValue {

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
    if (trimmed.equals("NaN")) {
      return new Literal.Number(trimmed, false);
    }
    if (looksLikeNumber(trimmed)) {
      boolean whole = trimmed.chars().noneMatch(c -> c == '.' || c == 'e' || c == 'E');
      return new Literal.Number(trimmed, whole);
    }
    return new Literal.Text(text);
  }

  private static boolean looksLikeNumber(String text) {
    if (text.isEmpty() || "+-.0123456789".indexOf(text.charAt(0)) < 0) {
      return false;
    }
    try {
      new BigDecimal(text);
      return true;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  /**
   * Converts the constant to {@code type}, in the Java class that log entries use for it.
   *
   * @param zone of timestamps that are written as text; null to reject such texts
   * @throws StatusException 507 if it cannot be converted
   */
  static Object as(TSDataType type, Literal literal, String path, ZoneId zone)
      throws StatusException {
    try {
      Object value =
          switch (type) {
            case BOOLEAN -> bool(literal);
            case INT32 -> whole(literal).intValueExact();
            case INT64 -> whole(literal).longValueExact();
            case TIMESTAMP -> timestamp(literal, zone);
            case FLOAT -> finite(Float.parseFloat(numeric(literal)), literal);
            case DOUBLE -> finite(Double.parseDouble(numeric(literal)), literal);
            case DATE -> date(literal, zone);
            case TEXT, STRING -> binary(literal);
            case BLOB -> blob(literal);
            default -> null;
          };
      if (value != null) {
        return value;
      }
    } catch (ArithmeticException | IllegalArgumentException | DateTimeException e) {
      throw notOne(type, literal, path, e);
    }
    throw notOne(type, literal, path, null);
  }

  private static StatusException notOne(
      TSDataType type, Literal literal, String path, Exception cause) {
    return new StatusException(
        StatusCode.METADATA_ERROR,
        "data type is not consistent, input %s, registered %s of %s"
            .formatted(text(literal), type, path),
        cause);
  }

  private static Boolean bool(Literal literal) {
    String text = text(literal).trim();
    if (text.equalsIgnoreCase("true") || text.equals("1")) {
      return true;
    }
    return text.equalsIgnoreCase("false") || text.equals("0") ? false : null;
  }

  private static long timestamp(Literal literal, ZoneId zone) {
    OptionalLong date =
        zone == null || literal instanceof Literal.Time
            ? OptionalLong.empty()
            : new TimeContext(zone, 0).date(text(literal));
    return date.orElseGet(() -> whole(literal).longValueExact());
  }

  private static BigInteger whole(Literal literal) {
    return new BigInteger(numeric(literal));
  }

  private static String numeric(Literal literal) {
    if (literal instanceof Literal.Time time) {
      return Long.toString(time.epochMs());
    }
    if (literal instanceof Literal.Number
        || literal instanceof Literal.Text
        || literal instanceof Literal.Untyped) {
      return text(literal).trim();
    }
    throw new NumberFormatException("no number");
  }

  private static Float finite(float value, Literal literal) {
    return Float.isInfinite(value) && !text(literal).contains("nfinity") ? null : (Float) value;
  }

  private static Double finite(double value, Literal literal) {
    return Double.isInfinite(value) && !text(literal).contains("nfinity") ? null : (Double) value;
  }

  /** A date is taken as it is written, unless {@code now()} or a duration is involved. */
  private static int date(Literal literal, ZoneId zone) {
    if (literal instanceof Literal.Time time
        && zone != null
        && new TimeContext(zone, 0).date(time.text()).isEmpty()) {
      return Dates.toValue(Dates.at(time.epochMs(), zone));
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
    return new Binary(text(literal), StandardCharsets.UTF_8);
  }

  private static String text(Literal literal) {
    if (literal instanceof Literal.Bool bool) {
      return Boolean.toString(bool.value());
    }
    if (literal instanceof Literal.Number number) {
      return number.text();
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
