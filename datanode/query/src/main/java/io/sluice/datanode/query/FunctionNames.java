package io.sluice.datanode.query;

import io.sluice.datanode.query.aggregate.AggregateFunctions;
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
        .filter(name -> !isBuiltIn(name) && !udfs.contains(name.toUpperCase(Locale.ROOT)))
        .findFirst();
  }

  private static Stream<String> calledIn(Expression expression) {
    Stream<String> inner = expression.parts().stream().flatMap(FunctionNames::calledIn);
    return expression instanceof Expression.Call call
        ? Stream.concat(Stream.of(call.name()), inner)
        : inner;
  }
}
