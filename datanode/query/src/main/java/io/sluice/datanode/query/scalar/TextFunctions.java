package io.sluice.datanode.query.scalar;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.tsfile.enums.TSDataType;

/** The functions of texts. Positions count UTF-16 units, as Java's do. */
final class TextFunctions {
  private static final String THIRD = "3";

  private TextFunctions() {}

  private static ColumnExpression of(
      TSDataType type,
      int count,
      List<ColumnExpression> arguments,
      Attributes attributes,
      TextFunction.Function function)
      throws StatusException {
    Arguments.require(count, arguments, attributes);
    for (ColumnExpression argument : arguments) {
      Arguments.requireText(argument, attributes);
    }
    return new TextFunction(type, arguments, function);
  }

  static ColumnExpression upper(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    return of(TSDataType.TEXT, 1, arguments, attributes, text -> text[0].toUpperCase(Locale.ROOT));
  }

  static ColumnExpression lower(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    return of(TSDataType.TEXT, 1, arguments, attributes, text -> text[0].toLowerCase(Locale.ROOT));
  }

  static ColumnExpression trim(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    return of(TSDataType.TEXT, 1, arguments, attributes, text -> text[0].trim());
  }

  static ColumnExpression length(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    return of(TSDataType.INT32, 1, arguments, attributes, text -> text[0].length());
  }

  /** From 0 on; -1 when it is not there. */
  static ColumnExpression locate(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    String target = attributes.require("target");
    boolean reverse = attributes.truth("reverse", false);
    return of(
        TSDataType.INT32,
        1,
        arguments,
        attributes,
        text -> reverse ? text[0].lastIndexOf(target) : text[0].indexOf(target));
  }

  static ColumnExpression compare(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    return of(TSDataType.INT32, 2, arguments, attributes, text -> text[0].compareTo(text[1]));
  }

  static ColumnExpression startsWith(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    String target = attributes.require("target");
    return of(TSDataType.BOOLEAN, 1, arguments, attributes, text -> text[0].startsWith(target));
  }

  static ColumnExpression endsWith(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    String target = attributes.require("target");
    return of(TSDataType.BOOLEAN, 1, arguments, attributes, text -> text[0].endsWith(target));
  }

  static ColumnExpression contains(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    String part = attributes.require("s");
    return of(TSDataType.BOOLEAN, 1, arguments, attributes, text -> text[0].contains(part));
  }

  /** The whole text must match. */
  static ColumnExpression matches(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    try {
      Pattern pattern = Pattern.compile(attributes.require("regex"));
      return of(
          TSDataType.BOOLEAN, 1, arguments, attributes, text -> pattern.matcher(text[0]).matches());
    } catch (PatternSyntaxException e) {
      throw attributes.refusal("requires a valid regular expression, not " + e.getPattern());
    }
  }

  /** {@code replace(s, 'from', 'to')}: every occurrence. */
  static ColumnExpression replace(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    String from = attributes.require("from", Attributes.SECOND);
    String to = attributes.require("to", THIRD);
    return of(TSDataType.TEXT, 1, arguments, attributes, text -> replaced(text[0], from, to));
  }

  /** The result can be many times as long as the text, so it is reserved before it is built. */
  private static String replaced(String text, String from, String to) throws StatusException {
    long growth = 0;
    int step = Math.max(1, from.length());
    for (int at = text.indexOf(from);
        at >= 0 && at < text.length();
        at = text.indexOf(from, at + step)) {
      growth += Math.max(0, to.length() - from.length());
    }
    try (Reservation building = Reservation.open()) {
      building.add(Builders.BUILDING_BYTES_PER_CHAR * growth);
      return text.replace(from, to);
    }
  }

  /**
   * {@code substr(s, 'start'='0', 'end'='2')}: from a position counted from 0 to before another.
   */
  static ColumnExpression between(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    int start = (int) attributes.number("start", 0);
    int end = (int) attributes.number("end", Integer.MAX_VALUE);
    return of(TSDataType.TEXT, 1, arguments, attributes, text -> part(text[0], start, end));
  }

  /**
   * {@code substring(s, 1, 2)} or {@code substring(s from 1 for 2)}: so many characters from a
   * position counted from 1.
   */
  static ColumnExpression substring(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    attributes.require("from", Attributes.SECOND);
    double first = attributes.number("from", attributes.number(Attributes.SECOND, 1));
    double length = attributes.number("for", attributes.number(THIRD, Integer.MAX_VALUE));
    if (length < 0) {
      throw attributes.refusal("takes a length that is not negative");
    }
    int start = (int) (first - 1);
    int end = (int) Math.min(Integer.MAX_VALUE, start + length);
    return of(TSDataType.TEXT, 1, arguments, attributes, text -> part(text[0], start, end));
  }

  /** As much of it as there is. */
  private static String part(String text, int start, int end) {
    int from = Math.max(0, Math.min(start, text.length()));
    return text.substring(from, Math.max(from, Math.min(end, text.length())));
  }
}
