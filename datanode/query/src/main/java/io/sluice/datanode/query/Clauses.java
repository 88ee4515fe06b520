package io.sluice.datanode.query;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.CountTime;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.List;

/**
 * Refuses combinations of clauses in a SELECT, with IoTDB's messages where clients depend on them.
 */
final class Clauses {
  private Clauses() {}

  /**
   * @param select without LAST
   */
  static void check(Select select) throws StatusException {
    checkCountTime(select);
    boolean aggregated =
        select.columns().stream().anyMatch(column -> AggregateCalls.in(column.value()));
    if (!aggregated && !select.groupBy().equals(GroupBy.NOTHING)) {
      throw refusal(
          "Common queries and aggregated queries are not allowed to appear at the same time:"
              + " GROUP BY needs an aggregate in SELECT");
    }
    if (!aggregated && select.having() != null) {
      throw refusal("HAVING needs an aggregate in SELECT");
    }
    Expression groupedBy = select.groupBy().value();
    if (groupedBy != null && AggregateCalls.in(groupedBy)) {
      throw refusal("Aggregation expression shouldn't exist in group by clause");
    }
    if (select.byDevice() && !select.groupBy().levels().isEmpty()) {
      throw refusal("GROUP BY LEVEL does not support align by device now.");
    }
  }

  /** Refuses the calls of {@code count_time} that have no meaning. */
  static void checkCountTime(Select select) throws StatusException {
    for (Select.Column column : select.columns()) {
      checkCountTime(column.value(), select.groupBy());
    }
    for (SortKey key : select.orderBy()) {
      checkCountTime(key.value(), select.groupBy());
    }
    if (select.having() != null) {
      checkCountTime(select.having(), select.groupBy());
    }
  }

  private static void checkCountTime(Expression expression, GroupBy groupBy)
      throws StatusException {
    if (CountTime.is(expression)) {
      if (!expression.parts().equals(List.of(new Expression.Path(List.of("*"))))) {
        throw refusal("The parameter of count_time aggregation can only be '*'.");
      }
      if (!groupBy.levels().isEmpty() || !groupBy.tags().isEmpty()) {
        throw refusal("count_time cannot be combined with GROUP BY LEVEL or TAGS");
      }
    }
    for (Expression part : expression.parts()) {
      checkCountTime(part, groupBy);
    }
  }

  private static StatusException refusal(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }
}
