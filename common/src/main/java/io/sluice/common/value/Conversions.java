package io.sluice.common.value;

import io.sluice.common.path.PathPattern;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/**
 * Converts texts and integers to the type of a series, as docs/reference/conversions.md describes.
 * Each method takes linear time, ignores blanks around a number, and throws {@link
 * IllegalArgumentException} if the type cannot represent the value.
 */
public final class Conversions {
  /** DOUBLE represents every integer up to this one. */
  public static final long DOUBLE_EXACT_MAX = 1L << 53;

  private Conversions() {}

  /** Returns whether a text consists of digits with an optional sign. */
  public static boolean isInteger(String text) {
    int from = skipSign(text, 0);
    return text.length() > from && skipDigits(text, from) == text.length();
  }

  /**
   * Returns whether a text is a decimal number, NaN or an infinity. Java's parser would also accept
   * hexadecimal numbers and suffixes, and so read "72F" as 72.
   */
  public static boolean isNumber(String text) {
    int from = skipSign(text, 0);
    int at = skipDigits(text, from);
    int digits = at - from;
    if (text.startsWith(".", at)) {
      int fraction = at + 1;
      at = skipDigits(text, fraction);
      digits += at - fraction;
    }
    if (digits == 0) {
      return text.substring(from).equals("NaN") || text.substring(from).equals("Infinity");
    }
    if (text.regionMatches(true, at, "e", 0, 1)) {
      int exponent = skipSign(text, at + 1);
      return exponent < text.length() && skipDigits(text, exponent) == text.length();
    }
    return at == text.length();
  }

  /** Accepts true and false in any case, 1 and 0. */
  public static boolean toBoolean(String text) {
    String word = text.strip();
    boolean value = word.equalsIgnoreCase("true") || word.equals("1");
    require(value || word.equalsIgnoreCase("false") || word.equals("0"));
    return value;
  }

  /** Like {@link #toLong}. */
  public static int toInt(String text) {
    long value = toLong(text);
    require(value == (int) value);
    return (int) value;
  }

  /** Accepts digits with an optional sign. */
  public static long toLong(String text) {
    return Long.parseLong(text.strip());
  }

  /** Rounds a number to the nearest FLOAT. */
  public static float toFloat(String text) {
    String number = text.strip();
    require(isNumber(number));
    float value = Float.parseFloat(number);
    require(!Float.isInfinite(value) || number.endsWith("Infinity"));
    return value;
  }

  /** Accepts an integer that FLOAT represents exactly. */
  public static float toFloat(long integer) {
    require((long) (float) integer == integer && integer != Long.MAX_VALUE);
    return (float) integer;
  }

  /** Rounds a number to the nearest DOUBLE. */
  public static double toDouble(String text) {
    String number = text.strip();
    require(isNumber(number));
    double value = Double.parseDouble(number);
    require(!Double.isInfinite(value) || number.endsWith("Infinity"));
    return value;
  }

  /** Accepts an integer that DOUBLE represents exactly. */
  public static double toDouble(long integer) {
    require((long) (double) integer == integer && integer != Long.MAX_VALUE);
    return (double) integer;
  }

  /** Returns the UTF-8 bytes of a text that has no half of a surrogate pair. */
  public static byte[] toBytes(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        require(Character.isSupplementaryCodePoint(text.codePointAt(i++)));
      }
    }
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the value of an integer, or nothing if it is outside the range of INT64. */
  public static OptionalLong exactLong(String integer) {
    try {
      return OptionalLong.of(Long.parseLong(integer));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /**
   * Returns the sentence to append to the error for a value that its series has rejected. It is
   * empty unless the series can get a type that stores the value.
   */
  public static String advice(String path, TSDataType type, String value) {
    String number = value.strip();
    TSDataType wider;
    if (type == TSDataType.FLOAT) {
      wider = TSDataType.DOUBLE;
    } else if (isInteger(number)) {
      wider = type == TSDataType.INT32 && exactLong(number).isPresent() ? TSDataType.INT64 : null;
    } else {
      wider = type == TSDataType.INT32 || type == TSDataType.INT64 ? TSDataType.DOUBLE : null;
    }
    return wider != null && isNumber(number) && Double.isFinite(Double.parseDouble(number))
        ? advice(path, wider)
        : "";
  }

  /** Returns the sentence that recommends a wider type for a series. */
  public static String advice(String path, TSDataType wider) {
    return ". To store such values, run " + alterStatement(path, wider);
  }

  /** Returns the statement that changes the type of a series. */
  public static String alterStatement(String path, TSDataType type) {
    String spelled =
        PathPattern.split(path).stream()
            .map(Conversions::spelling)
            .collect(Collectors.joining("."));
    return "ALTER TIMESERIES " + spelled + " SET DATA TYPE " + type;
  }

  /** The statement may be meant for a sender before 0.7.0, which reads a hyphen as a minus. */
  private static String spelling(String node) {
    return node.contains("-") && !node.startsWith("`") ? "`" + node + "`" : node;
  }

  private static void require(boolean representable) {
    if (!representable) {
      throw new NumberFormatException("the type cannot represent the value");
    }
  }

  private static int skipSign(String text, int at) {
    return text.startsWith("-", at) || text.startsWith("+", at) ? at + 1 : at;
  }

  private static int skipDigits(String text, int from) {
    int at = from;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    return at;
  }
}
