package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.sql.expression.Expression;
import io.sluice.storage.read.RowBlocks;
import java.util.List;

/**
 * The rows over which expressions are computed. Opened once, after all expressions have been
 * compiled.
 */
interface RowSource {
  /** Compiles expressions over the rows' columns. */
  ExpressionCompiler compiler();

  /** Compiles a column of the answer. */
  default ColumnExpression answerColumn(Expression expression) throws StatusException {
    return compiler().compile(expression);
  }

  /**
   * @param descending only for rows of a scan; others are made in ascending order
   * @param limitRows how many will be asked for at most, 0 for all
   */
  RowBlocks open(boolean descending, long limitRows) throws StatusException;

  /** Releases a source that is not opened. */
  default void discard() {}

  /** For expressions without aggregates. */
  static RowSource of(List<Expression> expressions, Scans scans) {
    return expressions.stream().anyMatch(TransformedSeries::in)
        ? new TransformedSeries(scans)
        : scans.scan();
  }
}
