package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Expression;
import java.util.function.Predicate;

/**
 * What a plan needs besides its expressions to tell known time from unknown time.
 *
 * @param aggregates those that hold values, if the query holds any
 */
public record Holding(GapSeries gaps, Conditions conditions, Predicate<Expression> aggregates) {
  /** The WHERE clause, which applies to each match of FROM separately. */
  @FunctionalInterface
  public interface Conditions {
    /** Returns the condition for the series of an expression, or null if there is none. */
    Expression of(Expression expression) throws StatusException;
  }
}
