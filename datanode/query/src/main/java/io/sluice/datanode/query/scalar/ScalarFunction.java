package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.ColumnExpression;
import java.util.List;

/** A function of the values of one row, before its arguments are known. */
@FunctionalInterface
public interface ScalarFunction {
  /**
   * @throws StatusException when it takes no such arguments
   */
  ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException;
}
