package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.Dates;
import io.sluice.datanode.query.expression.Order;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.expression.Literal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Converts constants to the types that their context requires. */
public final class Constants {

  private static final Pattern DATE = Pattern.compile("\\d{4}[-/.]\\d{2}[-/.]\\d{2}");
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?\\d+(?<fraction>(\\.\\d*)?([eE][+-]?\\d+)?)");

  /** How many constants behind the first argument are options of a function. */
  private static final Map<String, Integer> OPTIONS =
      Map.of("count_if", 1, "diff", 1, "replace", 2, "round", 1, "substring", 2);

  private Constants() {}

  static Constant of(Literal literal) {
    if (literal instanceof Literal.Bool bool) {
      return Constant.of(bool.value());
    } else if (literal instanceof Literal.Text text) {
      return Constant.of(text.value());
    } else if (literal instanceof Literal.Time time) {
      return Constant.of(time.epochMs());
    } else if (literal instanceof Literal.Number number) {
      return number(number);
    } else if (literal instanceof Literal.Blob blob) {
      return Constant.ofBlob(blob.bytes());
    }
    return Constant.missing();
  }

  private static Constant number(Literal.Number number) {
    if (number.whole()) {
      try {
        return Constant.of(Long.parseLong(number.text()));
      } catch (NumberFormatException beyondLong) {
        return Constant.of(Double.parseDouble(number.text()));
      }
    }
    return Constant.of(Double.parseDouble(number.text()));
  }

  /** A constant of IN, converted to a type: there {@code '1'} is a number, and {@code 1} a text. */
  static Expression option(Expression option, TSDataType type) throws StatusException {
    if (!(option instanceof Expression.Constant constant)
        || constant.value() instanceof Literal.Null
        || constant.value() instanceof Literal.Blob) {
      return option;
    }
    if (type == TSDataType.TEXT || type == TSDataType.STRING) {
      return new Expression.Constant(new Literal.Text(text(constant.value())));
    }
    boolean read = type == TSDataType.BOOLEAN || Order.numeric(type);
    return read && constant.value() instanceof Literal.Text text
        ? new Expression.Constant(read(text.value(), type))
        : option;
  }

  private static Literal read(String written, TSDataType type) throws StatusException {
    Matcher number = NUMBER.matcher(written);
    if (type == TSDataType.BOOLEAN) {
      if (written.equalsIgnoreCase("true") || written.equalsIgnoreCase("false")) {
        return new Literal.Bool(Boolean.parseBoolean(written));
      }
    } else if (number.matches()) {
      return new Literal.Number(written, number.group("fraction").isEmpty());
    }
    throw new StatusException(
        StatusCode.EXECUTE_ERROR, "\"%s\" cannot be cast to [%s]".formatted(written, type));
  }

  /**
   * The constant of FILL for a column of that type, as one position; null when it does not fit the
   * type.
   */
  public static Column filling(Literal literal, TSDataType type, TimeBase timeBase)
      throws StatusException {
    Constant constant = of(literal);
    ColumnBuilder filling = Builders.column(1, type);
    Column value = constant.value();
    boolean whole = constant.type() == TSDataType.INT64;
    boolean number = whole || constant.type() == TSDataType.DOUBLE;
    if (constant.type() == TSDataType.UNKNOWN) {
      return null;
    } else if (constant.type() == TSDataType.BLOB) {
      return type == TSDataType.BLOB ? value : null;
    } else if (type == TSDataType.TEXT || type == TSDataType.STRING) {
      filling.writeBinary(new Binary(text(literal), StandardCharsets.UTF_8));
    } else if (type == TSDataType.BOOLEAN && constant.type() == TSDataType.BOOLEAN) {
      filling.writeBoolean(value.getBoolean(0));
    } else if (type == TSDataType.DOUBLE && number) {
      filling.writeDouble(value.getDouble(0));
    } else if (type == TSDataType.FLOAT && number) {
      filling.writeFloat((float) value.getDouble(0));
    } else if (type == TSDataType.DATE
        && (literal instanceof Literal.Time || DATE.matcher(text(literal)).matches())) {
      filling.writeInt(day(literal, timeBase));
    } else if ((type == TSDataType.INT64 || type == TSDataType.TIMESTAMP) && whole) {
      filling.writeLong(value.getLong(0));
    } else if (type == TSDataType.INT32 && whole && (int) value.getLong(0) == value.getLong(0)) {
      filling.writeInt((int) value.getLong(0));
    } else {
      return null;
    }
    return filling.build();
  }

  /** The DATE of a text or timestamp. A date is taken as it is written, whatever its offset. */
  static int day(Literal literal, TimeBase timeBase) throws StatusException {
    String text = literal instanceof Literal.Time time ? time.text() : text(literal);
    if (literal instanceof Literal.Time time && !DATE.matcher(text).lookingAt()) {
      return Dates.toValue(Dates.at(time.epochMs(), timeBase));
    }
    try {
      return Dates.toValue(Dates.parse(text));
    } catch (DateTimeException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR, "'" + text + "' is not a valid DATE, such as 2024-01-31", e);
    }
  }

  /** The attributes of a call: those given by name, and constants by their position from 1 on. */
  static Attributes attributes(Expression.Call call, TimeBase timeBase) {
    Map<String, String> byKey = new HashMap<>();
    for (Attribute attribute : call.attributes()) {
      byKey.put(attribute.name().toLowerCase(Locale.ROOT), attribute.value());
    }
    for (int i = 0; i < call.arguments().size(); i++) {
      Expression argument = call.arguments().get(i);
      if (isOption(call, i)) {
        byKey.put(
            Integer.toString(i + 1),
            argument instanceof Expression.Constant constant
                ? text(constant.value())
                : ExpressionText.of(argument));
      }
    }
    return new Attributes(call.name(), byKey, timeBase);
  }

  /** The arguments of a call that are no attributes. */
  static List<Expression> columns(Expression.Call call) {
    return IntStream.range(0, call.arguments().size())
        .filter(i -> !isOption(call, i))
        .mapToObj(call.arguments()::get)
        .toList();
  }

  /** Whether an argument is an option of the function, not a value. */
  private static boolean isOption(Expression.Call call, int position) {
    Expression argument = call.arguments().get(position);
    int options = OPTIONS.getOrDefault(call.name().toLowerCase(Locale.ROOT), 0);
    return argument instanceof Expression.Keep
        || argument instanceof Expression.Constant && position > 0 && position <= options;
  }

  static String text(Literal literal) {
    if (literal instanceof Literal.Bool bool) {
      return Boolean.toString(bool.value());
    } else if (literal instanceof Literal.Number number) {
      return number.text();
    } else if (literal instanceof Literal.Text text) {
      return text.value();
    }
    return literal instanceof Literal.Time time ? Long.toString(time.epochMs()) : "null";
  }
}
