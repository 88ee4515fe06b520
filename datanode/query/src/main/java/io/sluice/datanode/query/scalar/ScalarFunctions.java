package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.series.SeriesFunctions;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The functions of single rows by name. */
public final class ScalarFunctions {
  private static final Map<String, ScalarFunction> BY_NAME = new TreeMap<>();

  /** Queries with one of these leave out rows in which no column has a value. */
  private static final Set<String> WITHOUT_EMPTY_ROWS =
      Set.of(
          "change_points",
          "time_difference",
          "difference",
          "non_negative_difference",
          "derivative",
          "non_negative_derivative");

  static {
    BY_NAME.put("sin", NumberFunction.of(Math::sin));
    BY_NAME.put("cos", NumberFunction.of(Math::cos));
    BY_NAME.put("tan", NumberFunction.of(Math::tan));
    BY_NAME.put("asin", NumberFunction.of(Math::asin));
    BY_NAME.put("acos", NumberFunction.of(Math::acos));
    BY_NAME.put("atan", NumberFunction.of(Math::atan));
    BY_NAME.put("sinh", NumberFunction.of(Math::sinh));
    BY_NAME.put("cosh", NumberFunction.of(Math::cosh));
    BY_NAME.put("tanh", NumberFunction.of(Math::tanh));
    BY_NAME.put("degrees", NumberFunction.of(Math::toDegrees));
    BY_NAME.put("radians", NumberFunction.of(Math::toRadians));
    BY_NAME.put("sign", NumberFunction.of(Math::signum));
    BY_NAME.put("ceil", Rounding.of(Math::ceil));
    BY_NAME.put("floor", Rounding.of(Math::floor));
    BY_NAME.put("exp", NumberFunction.of(Math::exp));
    BY_NAME.put("ln", NumberFunction.of(Math::log));
    BY_NAME.put("log10", NumberFunction.of(Math::log10));
    BY_NAME.put("sqrt", NumberFunction.of(Math::sqrt));
    BY_NAME.put("round", Rounding::toPlaces);
    BY_NAME.put("const", Repeated::given);
    BY_NAME.put("pi", Repeated.of(Math.PI));
    BY_NAME.put("e", Repeated.of(Math.E));
    BY_NAME.put("change_points", Changes::of);
    BY_NAME.put("abs", Absolute::of);
    BY_NAME.put("cast", Cast::of);
    BY_NAME.put("on_off", NumberTest::atLeast);
    BY_NAME.put("in_range", NumberTest::within);
    BY_NAME.put("diff", Difference::ofRows);
    BY_NAME.put("difference", Difference.of(Difference.Kind.VALUE, false));
    BY_NAME.put("non_negative_difference", Difference.of(Difference.Kind.VALUE, true));
    BY_NAME.put("derivative", Difference.of(Difference.Kind.RATE, false));
    BY_NAME.put("non_negative_derivative", Difference.of(Difference.Kind.RATE, true));
    BY_NAME.put("time_difference", Difference.of(Difference.Kind.TIME, false));
    BY_NAME.put("upper", TextFunctions::upper);
    BY_NAME.put("lower", TextFunctions::lower);
    BY_NAME.put("trim", TextFunctions::trim);
    BY_NAME.put("length", TextFunctions::length);
    BY_NAME.put("locate", TextFunctions::locate);
    BY_NAME.put("strcmp", TextFunctions::compare);
    BY_NAME.put("startswith", TextFunctions::startsWith);
    BY_NAME.put("endswith", TextFunctions::endsWith);
    BY_NAME.put("string_contains", TextFunctions::contains);
    BY_NAME.put("string_matches", TextFunctions::matches);
    BY_NAME.put("concat", Concatenation::of);
    BY_NAME.put("replace", TextFunctions::replace);
    BY_NAME.put("substr", TextFunctions::between);
    BY_NAME.put("substring", TextFunctions::substring);
  }

  private ScalarFunctions() {}

  /** All names in their order, also those of functions of series. */
  public static Set<String> all() {
    Set<String> names = new TreeSet<>(BY_NAME.keySet());
    names.addAll(SeriesFunctions.all());
    return names;
  }

  /**
   * @throws StatusException when there is no such function of rows; the message says what else it
   *     is
   */
  public static ScalarFunction named(String name) throws StatusException {
    ScalarFunction function = BY_NAME.get(name.toLowerCase(Locale.ROOT));
    if (function != null) {
      return function;
    }
    if (AggregateFunctions.named(name) != null) {
      throw misplacedAggregate(name);
    }
    if (SeriesFunctions.named(name) != null) {
      throw ofWholeSeries(name);
    }
    throw unknown(name);
  }

  /** Whether the result of a function may depend on other rows than its own. */
  public static boolean needsOtherRows(String name) {
    return name.equalsIgnoreCase("diff") || leavesOutEmptyRows(name);
  }

  /** Returns whether a built-in function of rows compares each value with an earlier one. */
  public static boolean comparesRows(String name) {
    return ofRows(name) && needsOtherRows(name);
  }

  /** Returns whether a built-in function depends on several points of a series. */
  public static boolean relatesPoints(String name) {
    return comparesRows(name) || SeriesFunctions.named(name) != null;
  }

  /** Whether a function makes a value of each row. */
  public static boolean ofRows(String name) {
    return BY_NAME.containsKey(name.toLowerCase(Locale.ROOT));
  }

  public static StatusException misplacedAggregate(String name) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        "The aggregate " + name + " is allowed only in SELECT, HAVING and ORDER BY");
  }

  public static StatusException ofWholeSeries(String name) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        name
            + " processes a whole series. It is not allowed in WHERE or GROUP BY, and its arguments cannot be aggregates.");
  }

  public static StatusException unknown(String name) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        "Function %s is not supported. Supported functions: %s, %s"
            .formatted(name, AggregateFunctions.names(), String.join(", ", all())));
  }

  /** Whether a query that has the function answers no rows without any value. */
  public static boolean leavesOutEmptyRows(String name) {
    return WITHOUT_EMPTY_ROWS.contains(name.toLowerCase(Locale.ROOT)) || !ofRows(name);
  }
}
