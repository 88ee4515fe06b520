package io.sluice.datanode.query;

import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells which names are those of functions. */
public final class FunctionNames {
  private FunctionNames() {}

  public static boolean isBuiltIn(String name) {
    return AggregateFunctions.named(name) != null
        || ScalarFunctions.all().contains(name.toLowerCase(Locale.ROOT));
  }

  /**
   * Returns a function that a query calls and that does not exist. Planning finds that only if a
   * series matches.
   *
   * @param udfs the names in upper case
   */
  public static Optional<String> firstUnknown(Select query, Set<String> udfs) {
    return Stream.concat(
            query.columns().stream().map(Select.Column::value),
            Stream.of(query.where(), query.having()))
        .filter(Objects::nonNull)
        .flatMap(FunctionNames::calledIn)
        .filter(
            name ->
                !isBuiltIn(name)
                    && DefaultFunction.named(name).isEmpty()
                    && !udfs.contains(name.toUpperCase(Locale.ROOT)))
        .findFirst();
  }

  /** Returns whether a query calls a {@link DefaultFunction} that none of these UDFs replaces. */
  public static boolean callsDefault(Select query, Set<String> udfs) {
    return query
        .expressions()
        .flatMap(FunctionNames::calledIn)
        .flatMap(name -> DefaultFunction.named(name).stream())
        .anyMatch(function -> !udfs.contains(function.name()));
  }

  private static Stream<String> calledIn(Expression expression) {
    Stream<String> inner = expression.parts().stream().flatMap(FunctionNames::calledIn);
    return expression instanceof Expression.Call call
        ? Stream.concat(Stream.of(call.name()), inner)
        : inner;
  }
}
