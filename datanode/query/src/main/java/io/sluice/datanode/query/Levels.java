package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Select;
import java.util.ArrayList;
import java.util.List;

/**
 * GROUP BY LEVEL: names series by their group, {@code root.plant.*.s}. Measurements are kept apart,
 * except in a {@code count(*)} in SELECT.
 *
 * @param levels positions of the nodes by which groups differ
 * @param series resolves paths
 * @param allCounted whether {@code count(*)} counts all measurements together
 * @param anyMeasurement whether names have a star instead of the measurement
 */
record Levels(
    List<Integer> levels, Expansion.Scope series, boolean allCounted, boolean anyMeasurement)
    implements Expansion.Scope {
  /** Whether this is {@code count(*)}. */
  static boolean countsAll(Expression value) {
    return value instanceof Expression.Call call
        && call.name().equalsIgnoreCase("count")
        && call.arguments().size() == 1
        && call.arguments().get(0) instanceof Expression.Path path
        && path.nodes().get(path.nodes().size() - 1).matches("\\*\\*?");
  }

  /** Whether a column of SELECT is {@code count(*)}, so that it means the same in other clauses. */
  static boolean countsAll(Select select) {
    return select.columns().stream().anyMatch(column -> countsAll(column.value()));
  }

  @Override
  public Expansion.Scope within(Expression.Call call) {
    return allCounted && countsAll(call) ? new Levels(levels, series, true, true) : this;
  }

  @Override
  public List<Expression.Series> series(Expression.Path path) throws StatusException {
    return series.series(path).stream().map(one -> new Expression.Series(name(one))).toList();
  }

  private String name(Expression.Series one) {
    List<String> nodes = new ArrayList<>(PathPattern.split(one.name()));
    int last = nodes.size() - 1;
    for (int i = 1; i <= last; i++) {
      boolean kept = i == last ? !anyMeasurement : levels.contains(i);
      nodes.set(i, kept ? nodes.get(i) : "*");
    }
    return String.join(".", nodes);
  }
}
