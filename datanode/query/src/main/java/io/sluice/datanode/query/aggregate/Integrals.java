package io.sluice.datanode.query.aggregate;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What the text of a call of {@code time_integral} or {@code time_weighted_avg} says. */
public final class Integrals {
  private static final Set<String> NAMES = Set.of("time_integral", "time_weighted_avg");

  private Integrals() {}

  public static boolean is(Expression expression) {
    return expression instanceof Expression.Call call
        && NAMES.contains(call.name().toLowerCase(Locale.ROOT));
  }

  /**
   * Returns whether an expression is an integral in which each value holds until the next.
   *
   * @param isBoolean tests a path or a series
   */
  public static boolean hasSteps(Expression expression, Predicate<Expression> isBoolean) {
    if (!is(expression) || expression.parts().isEmpty()) {
      return false;
    }
    Expression value = expression.parts().get(0);
    boolean isState =
        value.parts().isEmpty()
            ? isBoolean.test(value)
            : !(value instanceof Expression.Arithmetic
                || value instanceof Expression.Negative
                || value instanceof Expression.Call
                || value instanceof Expression.DefaultCall
                || value instanceof Expression.Case);
    return attribute(expression, "method").map("step"::equalsIgnoreCase).orElse(isState);
  }

  /** Returns whether an integral has the attribute {@code maxGap}. */
  public static boolean limitsGaps(Expression integral) {
    return attribute(integral, "maxGap").isPresent();
  }

  /** Returns whether an integral asks for another curve than steps from point to point. */
  public static boolean choosesCurve(Expression integral) {
    return attribute(integral, "edges").isPresent()
        || !attribute(integral, "method").orElse("step").equalsIgnoreCase("step");
  }

  private static Optional<String> attribute(Expression call, String key) {
    return ((Expression.Call) call)
        .attributes().stream()
            .filter(one -> one.name().equalsIgnoreCase(key))
            .map(Attribute::value)
            .findFirst();
  }
}
