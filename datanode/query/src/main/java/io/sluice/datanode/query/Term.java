package io.sluice.datanode.query;

import io.sluice.datanode.query.aggregate.Integrals;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** An aggregate, or a column of a query without aggregates, and what its text says about it. */
public record Term(Select select, Expression value) {
  /** These weigh values, so the stored points of a series that is sent on change mislead them. */
  private static final Set<String> WEIGHING =
      Set.of(
          "avg",
          "median",
          "mode",
          "percentile",
          "stddev",
          "stddev_pop",
          "stddev_samp",
          "sum",
          "time_duration",
          "time_integral",
          "time_weighted_avg",
          "var_pop",
          "var_samp",
          "variance");

  /** These return true values of the stored points too, but miss the one at a window's start. */
  private static final Set<String> SELECTING =
      Set.of(
          "counter_increase",
          "extreme",
          "first_value",
          "last_value",
          "max_by",
          "max_value",
          "min_by",
          "min_value");

  /** Returns the terms of a query with {@linkplain Queries#resolved marked calls}. */
  public static Stream<Term> allOf(Select select) {
    List<Expression> all =
        Stream.of(
                select.columns().stream().map(Select.Column::value),
                Stream.ofNullable(select.having()),
                select.orderBy().stream().map(SortKey::value))
            .flatMap(clause -> clause)
            .toList();
    return (all.stream().anyMatch(AggregateCalls::in)
            ? all.stream().flatMap(Expression::flatten).filter(AggregateCalls::is)
            : all.stream())
        .map(value -> new Term(select, value));
  }

  /** Returns whether the sampling of its series can change its result. */
  boolean dependsOnSampling() {
    return weighs()
        || selects()
        || isFilled()
        || groupsPeriods()
        || needsHeldValues()
        || hasSeveralPaths();
  }

  /** Returns whether it and the conditions of its query have more than one path. */
  public boolean hasSeveralPaths() {
    return withConditions().flatMap(Paths::in).distinct().count() > 1;
  }

  private Stream<Expression> withConditions() {
    return Stream.of(value, select.where(), select.groupBy().value());
  }

  boolean weighs() {
    return WEIGHING.contains(function());
  }

  boolean selects() {
    return SELECTING.contains(function());
  }

  /** Returns whether it includes what happens between two points. */
  boolean spansPoints() {
    return Integrals.is(value) || function().equals("counter_increase");
  }

  /** Returns whether FILL replaces its missing values by others of its series. */
  boolean isFilled() {
    return select.fill() != null
        && !(select.fill() instanceof Fill.With)
        && (selects() || !AggregateCalls.is(value));
  }

  boolean groupsPeriods() {
    GroupBy.Rows rows = select.groupBy().rows();
    return rows instanceof GroupBy.Condition || rows instanceof GroupBy.Variation;
  }

  /** Returns whether stored points cannot answer it. */
  boolean needsHeldValues() {
    return withConditions().flatMap(HeldClauses::callsOfHeldValues).findAny().isPresent()
        || (select.groupBy().rows() instanceof GroupBy.Condition given && given.listsPeriods());
  }

  /** Returns whether it or its condition has a function of the points, such as {@code diff}. */
  boolean relatesPoints() {
    return withConditions()
        .flatMap(Expression::flatten)
        .anyMatch(
            part ->
                part instanceof Expression.Call call && ScalarFunctions.relatesPoints(call.name()));
  }

  /** Returns the name of a built-in aggregate in lower case, or else an empty text. */
  private String function() {
    Expression call = value instanceof Expression.DefaultCall builtIn ? builtIn.call() : value;
    return AggregateCalls.is(value) && call instanceof Expression.Call named
        ? named.name().toLowerCase(Locale.ROOT)
        : "";
  }
}
