package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Expression;

/** What a plan needs besides its expressions if the query has the clause HOLD. */
public record Holding(GapSeries gaps, Conditions conditions) {
  /** The WHERE clause, which applies to each match of FROM separately. */
  @FunctionalInterface
  public interface Conditions {
    /** Returns the condition for the series of an expression, or null if there is none. */
    Expression of(Expression expression) throws StatusException;
  }
}
