package io.sluice.datanode.query;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces the paths in expressions by series. An expression becomes one for each combination of
 * the series that its paths match: {@code a + b} with two of each for four.
 */
final class Expansion {
  private static final Expression MISSING = new Expression.Constant(new Literal.Null());

  /** The heap for an expression with its list of parts, besides names. */
  private static final int EXPRESSION_BYTES = 72;

  private final Scopes scopes;

  /** The series of a path, always in the same order. */
  @FunctionalInterface
  interface Scope {
    List<Expression.Series> series(Expression.Path path) throws StatusException;

    /** The scope for paths among the arguments of a call. */
    default Scope within(Expression.Call call) {
      return this;
    }
  }

  /** Chooses the scopes in each of which an expression is expanded separately. */
  @FunctionalInterface
  interface Scopes {
    List<Scope> scopesOf(Expression expression) throws StatusException;
  }

  Expansion(Scopes scopes) {
    this.scopes = scopes;
  }

  static Expansion in(Scope scope) {
    return new Expansion(expression -> List.of(scope));
  }

  private List<Expression> combinations(Expression expression, boolean orMissing)
      throws StatusException {
    List<Expression> all = new ArrayList<>();
    for (Scope scope : scopes.scopesOf(expression)) {
      all.addAll(combinations(expression, scope, orMissing));
      SelectedSeries.requireColumns(all.size());
    }
    return all;
  }

  /** The columns of an expression; none when a path matches nothing. */
  List<Expression> columns(Expression expression) throws StatusException {
    return combinations(expression, false);
  }

  /**
   * A condition that is true when it holds for every series that its paths match. Without a match
   * it has no value in any row.
   */
  Expression condition(Expression expression) throws StatusException {
    return condition(expression, false);
  }

  /** Moves NOT inwards, so that "for every series" applies to the comparisons with paths. */
  private Expression condition(Expression expression, boolean negated) throws StatusException {
    if (expression instanceof Expression.Not not) {
      return condition(not.value(), !negated);
    }
    boolean and = expression instanceof Expression.And;
    if (and || expression instanceof Expression.Or) {
      List<Expression> parts = new ArrayList<>();
      for (Expression part : expression.parts()) {
        parts.add(condition(part, negated));
      }
      return and == negated ? new Expression.Or(parts) : new Expression.And(parts);
    }
    List<Expression> all = new ArrayList<>();
    for (Expression one : combinations(expression, true)) {
      all.add(negated ? new Expression.Not(one) : one);
    }
    return all.size() == 1 ? all.get(0) : new Expression.And(all);
  }

  private static List<Expression> combinations(
      Expression expression, Scope scope, boolean orMissing) throws StatusException {
    if (expression instanceof Expression.Path path) {
      List<Expression.Series> series = scope.series(path);
      // A name is repeated in the title of its column.
      Reservation.current()
          .add(series.stream().mapToLong(one -> EXPRESSION_BYTES + 2L * one.name().length()).sum());
      return series.isEmpty() && orMissing ? List.of(MISSING) : List.copyOf(series);
    }
    if ((CountTime.is(expression) && expression.parts().size() == 1)
        || DefaultFunction.TOTAL.isCalledBy(expression)) {
      Set<Expression> all = new LinkedHashSet<>();
      for (Expression part : expression.parts()) {
        all.addAll(combinations(part, scope, orMissing));
      }
      return all.isEmpty() ? List.of() : List.of(expression.with(List.copyOf(all)));
    }
    List<Expression> parts = expression.parts();
    if (parts.isEmpty()) {
      return List.of(expression);
    }
    Scope inner = expression instanceof Expression.Call call ? scope.within(call) : scope;
    List<List<Expression>> combined = List.of(List.of());
    for (Expression part : parts) {
      List<Expression> choices = combinations(part, inner, orMissing);
      SelectedSeries.requireColumns((long) combined.size() * choices.size());
      Reservation.current().add((long) combined.size() * choices.size() * EXPRESSION_BYTES);
      combined = combined(combined, choices);
    }
    return combined.stream().map(expression::with).toList();
  }

  private static List<List<Expression>> combined(
      List<List<Expression>> before, List<Expression> choices) {
    List<List<Expression>> combined = new ArrayList<>(before.size() * choices.size());
    for (List<Expression> first : before) {
      for (Expression last : choices) {
        List<Expression> one = new ArrayList<>(first.size() + 1);
        one.addAll(first);
        one.add(last);
        combined.add(one);
      }
    }
    return combined;
  }
}
