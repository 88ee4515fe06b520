package io.sluice.datanode.query.plan;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The built-in functions whose names a user-defined function can take, because earlier versions
 * have left them free.
 */
public enum DefaultFunction {
  COVERAGE,
  MEDIAN,
  PERCENTILE,
  DAY_OF_WEEK,
  HOUR_OF_DAY,
  TOTAL;

  public static Optional<DefaultFunction> named(String name) {
    return Stream.of(values()).filter(one -> one.name().equalsIgnoreCase(name)).findFirst();
  }

  /** Returns the function that an expression calls, if it is one of these. */
  public static Optional<DefaultFunction> of(Expression expression) {
    return expression instanceof Expression.DefaultCall builtIn
        ? named(builtIn.call().name())
        : Optional.empty();
  }

  public boolean isCalledBy(Expression expression) {
    return of(expression).equals(Optional.of(this));
  }

  public boolean isAggregate() {
    return this == COVERAGE || this == MEDIAN || this == PERCENTILE;
  }

  public boolean requiresHold() {
    return this == COVERAGE || this == TOTAL;
  }

  /** Returns a call in which a constant second argument has become the attribute that it means. */
  static Expression.Call withAttributes(Expression.DefaultCall given) {
    Expression.Call call = given.call();
    DefaultFunction function = of(given).orElseThrow();
    if (function.requiresHold()
        || call.arguments().size() != 2
        || !(call.arguments().get(1) instanceof Expression.Constant option)) {
      return call;
    }
    List<Attribute> attributes = new ArrayList<>(call.attributes());
    attributes.add(
        new Attribute(function.isAggregate() ? "rank" : "zone", Constants.text(option.value())));
    return new Expression.Call(call.name(), call.arguments().subList(0, 1), attributes);
  }
}
