package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Resolves the aliases of SELECT's columns in the clauses after it. */
final class Aliases {
  private final Select select;
  private final Map<String, Expression> columns = new HashMap<>();

  Aliases(Select select) {
    this.select = select;
    for (Select.Column column : select.columns()) {
      if (column.alias() != null) {
        columns.put(column.alias(), column.value());
      }
    }
  }

  /** The keys of ORDER BY, with aliases and positions replaced by their columns. */
  List<SortKey> orderBy() {
    return select.orderBy().stream()
        .map(key -> new SortKey(sorted(key.value()), key.descending(), key.nullsFirst()))
        .toList();
  }

  private Expression sorted(Expression key) {
    OptionalInt column = Select.columnNamedBy(key, select.columns());
    return column.isPresent() ? select.columns().get(column.getAsInt()).value() : meant(key);
  }

  /** The column with this alias; the expression itself if there is none. */
  private Expression meant(Expression expression) {
    if (expression instanceof Expression.Path path && path.nodes().size() == 1) {
      return columns.getOrDefault(PathPattern.nameOf(path.nodes().get(0)), expression);
    }
    return expression;
  }

  /**
   * HAVING, with aliases replaced by their columns; null for none.
   *
   * @throws StatusException when it names anything but aggregates, with IoTDB's message
   */
  Expression having() throws StatusException {
    if (select.having() == null) {
      return null;
    }
    Expression having = having(select.having());
    if (!select.groupBy().levels().isEmpty()) {
      for (Select.Column column : select.columns()) {
        requireMeasurements(column.value());
      }
      requireMeasurements(having);
    }
    return having;
  }

  /**
   * Requires measurements instead of paths: otherwise a group could include more series in HAVING
   * than in SELECT.
   */
  private static void requireMeasurements(Expression expression) throws StatusException {
    if (expression instanceof Expression.Path path
        && (path.nodes().size() > 1 || path.nodes().get(0).equals("**"))) {
      throw refusal(
          "When Having used with GroupByLevel: the suffix paths can only be measurement or"
              + " one-level wildcard, unlike "
              + ExpressionText.of(path));
    }
    for (Expression part : expression.parts()) {
      requireMeasurements(part);
    }
  }

  private Expression having(Expression given) throws StatusException {
    if (AggregateCalls.is(given)) {
      return given;
    }
    if (given instanceof Expression.Path path && !Paths.isEndTime(path)) {
      Expression column = meant(path);
      if (column == path) {
        throw refusal(
            (AggregateCalls.in(select.having())
                    ? "Raw data and aggregation result hybrid calculation is not supported"
                    : "Expression of HAVING clause must to be an Aggregation")
                + ": %s is neither an aggregate nor the alias of one"
                    .formatted(ExpressionText.of(path)));
      }
      return column;
    }
    List<Expression> parts = new ArrayList<>();
    for (Expression part : given.parts()) {
      parts.add(having(part));
    }
    return given.with(parts);
  }

  /**
   * Refuses aliases that another column has too, since clients find values by column name.
   *
   * @throws StatusException when an alias names another column too
   */
  void requireOwnNames(List<ResultColumn> results, boolean withTime) throws StatusException {
    Map<String, Integer> places = new HashMap<>();
    if (withTime) {
      places.put("Time", -1);
    }
    for (ResultColumn one : results) {
      Integer before = places.putIfAbsent(one.name(), one.block());
      if (before != null && before != one.block() && columns.containsKey(one.name())) {
        throw refusal("duplicate alias in select clause: two columns are called " + one.name());
      }
    }
  }

  private static StatusException refusal(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }
}
