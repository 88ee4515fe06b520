package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.operator.ConditionGrouping;
import io.sluice.datanode.query.operator.CountGrouping;
import io.sluice.datanode.query.operator.Grouping;
import io.sluice.datanode.query.operator.SessionGrouping;
import io.sluice.datanode.query.operator.VariationGrouping;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.statement.GroupBy;
import org.apache.tsfile.enums.TSDataType;

/** Creates groupings of consecutive rows, bound to the columns that they need. */
final class Groupings {
  private Groupings() {}

  /**
   * @param value what {@code rows} groups by, with series in place of paths; null for nothing
   */
  static Grouping of(GroupBy.Rows rows, Expression value, ExpressionCompiler compiler)
      throws StatusException {
    if (rows instanceof GroupBy.Session session) {
      return new SessionGrouping(session.gapMs());
    } else if (rows instanceof GroupBy.Condition given) {
      ColumnExpression condition = compiler.condition(value);
      return new ConditionGrouping(condition, given.keep(), given.rows(), given.ignoreNull());
    } else if (rows instanceof GroupBy.Count count) {
      return new CountGrouping(compiler.compile(value), count.rows(), count.ignoreNull());
    }
    GroupBy.Variation variation = (GroupBy.Variation) rows;
    ColumnExpression compiled = compiler.compile(value);
    TSDataType type = compiled.type();
    boolean subtracts =
        Order.numeric(type) || type == TSDataType.TIMESTAMP || type == TSDataType.UNKNOWN;
    if (variation.delta() != 0 && !subtracts) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "GROUP BY VARIATION with a delta requires a numeric expression, but %s is %s"
              .formatted(ExpressionText.of(value), type));
    }
    return new VariationGrouping(compiled, variation.delta(), variation.ignoreNull());
  }
}
