package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.HeldAggregate;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.query.series.SeriesFunctions;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import java.util.Locale;
import java.util.Optional;

/**
 * Refuses what has no clear meaning with held values, or none without them, and names the
 * alternative.
 */
final class HeldClauses {
  private final Select select;

  private HeldClauses(Select select) {
    this.select = select;
  }

  /** Checks a query whose calls are {@linkplain ResolvedCalls marked}. */
  static void check(Select select) throws StatusException {
    if (select.hasHold()) {
      new HeldClauses(select).checkHeld();
      return;
    }
    Optional<DefaultFunction> function =
        select
            .expressions()
            .flatMap(Expression::flatten)
            .flatMap(part -> DefaultFunction.of(part).stream())
            .filter(DefaultFunction::requiresHold)
            .findFirst();
    if (function.isPresent()) {
      throw refusal(
          function.get().name().toLowerCase(Locale.ROOT)
              + " needs held values. Add HOLD after the FROM clause.");
    }
  }

  private void checkHeld() throws StatusException {
    if (select.fill() != null && !(select.fill() instanceof Fill.With)) {
      throw refusal(
          "With HOLD, only unknown values are null, and FILL would invent them. Omit FILL, or fill with a constant.");
    }
    checkGroups();
    for (Expression expression : select.expressions().toList()) {
      checkWildcards(expression, 1);
      for (Expression part : Expression.flatten(expression).toList()) {
        checkCall(part);
      }
    }
    checkWildcards(select.where(), 0);
    for (Select.Column column : select.columns()) {
      if (!AggregateCalls.in(column.value()) && select.groupBy().rows() == null) {
        requireSeries(column.value());
      }
    }
  }

  private void checkGroups() throws StatusException {
    GroupBy.Rows rows = select.groupBy().rows();
    if (rows instanceof GroupBy.Session || rows instanceof GroupBy.Count) {
      throw refusal(
          "GROUP BY SESSION and COUNT depend on the number of points. With HOLD, use time windows, CONDITION or VARIATION.");
    } else if (rows instanceof GroupBy.Condition given
        && !(given.keep() == Comparison.GREATER_OR_EQUAL && given.rows() <= 1)) {
      throw refusal(
          "KEEP counts points. With HOLD, omit it, and select long periods as in HAVING time_integral(condition, 'unit'='1m') >= 5.");
    }
  }

  /** Two wildcards would combine the series of each with all series of the other. */
  private static void checkWildcards(Expression expression, int allowed) throws StatusException {
    if (expression != null && wildcards(expression) > allowed) {
      throw refusal(
          "With HOLD, %s has too many wildcards. Move the wildcard to FROM, as in SELECT volts * amps FROM root.plant.* HOLD WHERE running. To add series, use total(pump*.kw)."
              .formatted(ExpressionText.of(expression)));
    }
  }

  private static int wildcards(Expression expression) throws StatusException {
    if (expression instanceof Expression.Path path) {
      return PathPattern.of(path.nodes()).hasWildcard() ? 1 : 0;
    }
    int count = 0;
    for (Expression part : expression.parts()) {
      if (DefaultFunction.TOTAL.isCalledBy(expression)) {
        checkWildcards(part, 1);
      } else {
        count += wildcards(part);
      }
    }
    return count;
  }

  private void checkCall(Expression expression) throws StatusException {
    if (expression instanceof Expression.UserAggregate user) {
      throw refusal(
          "The user-defined aggregate "
              + user.call().name()
              + " cannot weigh values by time. Omit HOLD to apply it to the stored points.");
    } else if (AggregateCalls.is(expression)) {
      requireSeries(expression);
    } else if (DefaultFunction.TOTAL.isCalledBy(expression) && AggregateCalls.in(expression)) {
      throw refusal(
          "total adds series, as in avg(total(pump*.kw)). To add aggregates, use GROUP BY LEVEL.");
    }
    if (DefaultFunction.COVERAGE.isCalledBy(expression)
        && select.groupBy().rows() == null
        && select.times().first() == Long.MIN_VALUE) {
      throw refusal("coverage needs a time range with a start, as in WHERE time >= now() - 1d.");
    }
    if (expression instanceof Expression.Call call) {
      checkBuiltIn(call, call.name().toLowerCase(Locale.ROOT));
    }
  }

  private void checkBuiltIn(Expression.Call call, String name) throws StatusException {
    Optional<String> alternative = HeldAggregate.alternativeTo(name);
    boolean combines = !select.groupBy().levels().isEmpty() || !select.groupBy().tags().isEmpty();
    if (alternative.isPresent()) {
      throw refusal(
          name
              + " depends on the number of points, and has no meaning with HOLD. "
              + alternative.get());
    } else if (name.equals("count") && !(call.arguments().get(0) instanceof Expression.Path)) {
      throw refusal(
          "With HOLD, count takes a series and counts its stored points. For the time in which an expression is known, use time_duration.");
    } else if (combines && (name.equals("first_value") || name.equals("last_value"))) {
      throw refusal(
          "With HOLD, every series of a group has a "
              + name
              + ". Use ALIGN BY DEVICE, or "
              + name
              + "(total(pump*.x)) for their sum.");
    } else if (SeriesFunctions.named(name) != null
        || (ScalarFunctions.ofRows(name)
            && ScalarFunctions.needsOtherRows(name)
            && !AggregateCalls.in(call))) {
      throw refusal(
          name
              + " relates stored points, and has no meaning with HOLD. Omit HOLD, or compare windows as in diff(avg(x)).");
    }
  }

  private static void requireSeries(Expression expression) throws StatusException {
    if (Paths.in(expression).findAny().isEmpty()) {
      throw refusal("With HOLD, " + ExpressionText.of(expression) + " must contain a series.");
    }
  }

  private static StatusException refusal(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }
}
