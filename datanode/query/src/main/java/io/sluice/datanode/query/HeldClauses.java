package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.HeldAggregate;
import io.sluice.datanode.query.aggregate.Integrals;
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
import java.util.stream.Stream;

/**
 * Finds what has no clear meaning with held values, or none without them, and names the
 * alternative. The calls of its query must be {@linkplain ResolvedCalls marked}.
 */
final class HeldClauses {
  private final Select select;
  private final boolean aggregated;

  /** The obstacle that concerns all terms. */
  private final Optional<String> ofClauses;

  private final Optional<String> ofQuery;

  HeldClauses(Select select) {
    this.select = select;
    this.aggregated = select.columns().stream().anyMatch(one -> AggregateCalls.in(one.value()));
    this.ofClauses = inFill().or(this::inGroups).or(this::inWildcards).or(this::inColumns);
    this.ofQuery = ofClauses.or(() -> inCalls(select.expressions()));
  }

  /** Refuses what does not fit the clause HOLD or RAW. */
  static void check(Select select) throws StatusException {
    Optional<Expression> needing =
        select.expressions().flatMap(HeldClauses::callsOfHeldValues).findFirst();
    Optional<String> obstacle;
    if (select.hasHold()) {
      obstacle = new HeldClauses(select).obstacle();
    } else if (select.isAutomatic()) {
      obstacle = needing.flatMap(call -> new HeldClauses(select).obstacleTo(call));
    } else {
      obstacle = needing.map(call -> ExpressionText.of(call) + " needs held values. Omit RAW.");
    }
    if (obstacle.isPresent()) {
      throw new StatusException(StatusCode.SEMANTIC_ERROR, obstacle.get());
    }
  }

  /** Returns the calls in an expression that stored points cannot answer. */
  static Stream<Expression> callsOfHeldValues(Expression expression) {
    return Expression.flatten(expression)
        .filter(part -> DefaultFunction.of(part).filter(DefaultFunction::requiresHold).isPresent());
  }

  boolean isAggregated() {
    return aggregated;
  }

  /** Returns why the whole query cannot hold values. */
  Optional<String> obstacle() {
    return ofQuery;
  }

  /** Returns why one aggregate cannot hold values. */
  Optional<String> obstacleTo(Expression aggregate) {
    return ofClauses.or(() -> inCalls(Stream.of(aggregate, select.where())));
  }

  /** Without HOLD, FILL(PREVIOUS) asks for what held values do, and its duration limits them. */
  private Optional<String> inFill() {
    boolean fits =
        select.fill() == null
            || select.fill() instanceof Fill.With
            || (select.isAutomatic()
                && select.fill() instanceof Fill.Previous previous
                && (previous.within() == null || previous.within().months() == 0));
    return when(
        !fits,
        "With HOLD, only unknown values are null, and FILL would invent them. Omit FILL, or fill with a constant.");
  }

  private Optional<String> inGroups() {
    GroupBy.Rows rows = select.groupBy().rows();
    if (rows instanceof GroupBy.Session || rows instanceof GroupBy.Count) {
      return Optional.of(
          "GROUP BY SESSION and COUNT depend on the number of points. With HOLD, use time windows, CONDITION or VARIATION.");
    }
    return when(
        rows instanceof GroupBy.Condition given
            && !(given.keep() == Comparison.GREATER_OR_EQUAL && given.rows() <= 1),
        "KEEP counts points. With HOLD, omit it, and select long periods as in HAVING time_integral(condition, 'unit'='1m') >= 5.");
  }

  /** Two wildcards would combine the series of each with all series of the other. */
  private Optional<String> inWildcards() {
    Stream<Expression> added =
        select
            .expressions()
            .flatMap(Expression::flatten)
            .filter(DefaultFunction.TOTAL::isCalledBy)
            .flatMap(total -> total.parts().stream());
    return Stream.concat(
            Stream.concat(select.expressions(), added).filter(one -> wildcards(one) > 1),
            Stream.ofNullable(select.where()).filter(where -> wildcards(where) > 0))
        .findFirst()
        .map(
            expression ->
                "With HOLD, %s has too many wildcards. Move the wildcard to FROM, as in SELECT volts * amps FROM root.plant.* HOLD WHERE running. To add series, use total(pump*.kw)."
                    .formatted(ExpressionText.of(expression)));
  }

  private static int wildcards(Expression expression) {
    if (expression instanceof Expression.Path path) {
      return PathPattern.of(path.nodes()).hasWildcard() ? 1 : 0;
    }
    return DefaultFunction.TOTAL.isCalledBy(expression)
        ? 0
        : expression.parts().stream().mapToInt(HeldClauses::wildcards).sum();
  }

  private Optional<String> inColumns() {
    return select.columns().stream()
        .map(Select.Column::value)
        .filter(column -> !AggregateCalls.in(column) && select.groupBy().rows() == null)
        .flatMap(column -> withoutSeries(column).stream())
        .findFirst();
  }

  private Optional<String> inCalls(Stream<Expression> expressions) {
    return expressions
        .flatMap(Expression::flatten)
        .flatMap(one -> inCall(one).stream())
        .findFirst();
  }

  private Optional<String> inCall(Expression expression) {
    if (expression instanceof Expression.UserAggregate user) {
      return Optional.of(
          "The user-defined aggregate "
              + user.call().name()
              + " cannot weigh values by time. RAW applies it to the stored points.");
    } else if (DefaultFunction.TOTAL.isCalledBy(expression) && AggregateCalls.in(expression)) {
      return Optional.of(
          "total adds series, as in avg(total(pump*.kw)). To add aggregates, use GROUP BY LEVEL.");
    } else if (AggregateCalls.is(expression) && withoutSeries(expression).isPresent()) {
      return withoutSeries(expression);
    } else if (expression instanceof Expression.Call call) {
      return inBuiltIn(call, call.name().toLowerCase(Locale.ROOT));
    }
    return when(
        DefaultFunction.COVERAGE.isCalledBy(expression)
            && select.groupBy().rows() == null
            && select.times().first() == Long.MIN_VALUE,
        "coverage needs a time range with a start, as in WHERE time >= now() - 1d.");
  }

  private Optional<String> inBuiltIn(Expression.Call call, String name) {
    Optional<String> alternative = HeldAggregate.alternativeTo(name);
    boolean combines = !select.groupBy().levels().isEmpty() || !select.groupBy().tags().isEmpty();
    if (alternative.isPresent()) {
      return Optional.of(
          name
              + " depends on the number of points, and has no meaning with HOLD. "
              + alternative.get());
    } else if (name.equals("count") && !isSeries(call.arguments().get(0))) {
      return Optional.of(
          "With HOLD, count takes a series and counts its stored points. For the time in which an expression is known, use time_duration.");
    } else if (combines && (name.equals("first_value") || name.equals("last_value"))) {
      return Optional.of(
          "With HOLD, every series of a group has a "
              + name
              + ". Use ALIGN BY DEVICE, or "
              + name
              + "(total(pump*.x)) for their sum.");
    } else if (Integrals.is(call) || name.equals("avg")) {
      return inCurve(call);
    } else if (SeriesFunctions.named(name) != null
        || (ScalarFunctions.comparesRows(name) && !AggregateCalls.in(call))) {
      return Optional.of(
          name
              + " relates stored points, and has no meaning with HOLD. Use RAW, or compare windows as in diff(avg(x)).");
    }
    return Optional.empty();
  }

  private static Optional<String> inCurve(Expression.Call call) {
    if (Integrals.limitsGaps(call)) {
      return Optional.of(
          call.name() + " has no 'maxGap' with HOLD. Write the limit as in HOLD FOR 10m.");
    }
    return Integrals.choosesCurve(call)
        ? Optional.of(
            call.name()
                + " always uses steps with HOLD. Omit 'method' and 'edges', or use RAW to connect the points with lines.")
        : Optional.empty();
  }

  private static Optional<String> withoutSeries(Expression expression) {
    return Expression.flatten(expression).anyMatch(HeldClauses::isSeries)
        ? Optional.empty()
        : Optional.of("With HOLD, " + ExpressionText.of(expression) + " must contain a series.");
  }

  private static boolean isSeries(Expression expression) {
    return expression instanceof Expression.Series
        || (expression instanceof Expression.Path path && !Paths.isEndTime(path));
  }

  private static Optional<String> when(boolean isObstacle, String why) {
    return isObstacle ? Optional.of(why) : Optional.empty();
  }
}
