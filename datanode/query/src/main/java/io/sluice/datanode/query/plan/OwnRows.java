package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.Choice;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.IsMissing;
import io.sluice.datanode.query.expression.Joined;
import io.sluice.datanode.query.expression.Not;
import io.sluice.sql.expression.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Restricts the argument of an aggregate to the rows that it has in a query of its own. A shared
 * scan also has rows at the timestamps of other series, in which {@code CASE} or {@code IS NULL}
 * would have a value.
 */
final class OwnRows {
  private OwnRows() {}

  /**
   * Compiles an argument that is null in all other rows.
   *
   * @param where null for no condition
   */
  static ColumnExpression compile(
      Expression argument, Expression where, ExpressionCompiler compiler) throws StatusException {
    ColumnExpression value = compiler.compile(argument);
    if (isInput(argument) || value.type() == TSDataType.UNKNOWN) {
      return value;
    }
    List<ColumnExpression> present = new ArrayList<>();
    for (Expression input :
        Stream.concat(inputs(argument), Lineages.series(where)).distinct().toList()) {
      present.add(new Not(new IsMissing(compiler.compile(input))));
    }
    return Choice.when(Joined.any(present), value, ArgumentLookup.needsOtherRows(argument));
  }

  private static Stream<Expression> inputs(Expression expression) {
    return isInput(expression)
        ? Stream.of(expression)
        : expression.parts().stream().flatMap(OwnRows::inputs);
  }

  private static boolean isInput(Expression expression) {
    return expression instanceof Expression.Series || TransformedSeries.is(expression);
  }
}
