package io.sluice.datanode.query.note;

import io.sluice.sql.QueryText;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A probable mistake in a query.
 *
 * @param problem what the query really does
 * @param advice what to do if no remedy gives a valid statement
 * @param remedies changes of the statement, the best one first
 * @param showsRefusal whether the advice ends with the reason why the last remedy has failed
 */
record Doubt(
    String problem, String advice, List<UnaryOperator<QueryText>> remedies, boolean showsRefusal) {
  Doubt(String problem, String advice, List<UnaryOperator<QueryText>> remedies) {
    this(problem, advice, remedies, /* showsRefusal= */ false);
  }

  /** Returns a doubt that held values would remove. What HOLD refuses names its alternative. */
  static Doubt ofHeldValues(String problem) {
    return new Doubt(
        problem,
        "Use HOLD after the FROM clause.",
        List.of(QueryText::held),
        /* showsRefusal= */ true);
  }
}
