package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusException;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Computes a value for each row of a block. Some expressions depend on earlier rows, so an instance
 * must get the blocks of one query in order, from one thread at a time.
 */
public interface ColumnExpression {
  /** Type of the values; UNKNOWN when there never is one. */
  TSDataType type();

  /**
   * Computes a column with one position for each row of the block.
   *
   * @throws StatusException when the expression has no result for a value
   */
  Column evaluate(TsBlock rows) throws StatusException;

  /** Whether values may be integers that a DOUBLE would round, now or in further arithmetic. */
  default boolean holdsIntegers() {
    return Order.integer(type());
  }

  /** Like {@link #evaluate}, for a number, but without rounding integers to DOUBLE. */
  default ExactNumbers exactly(TsBlock rows) throws StatusException {
    return ExactNumbers.of(evaluate(rows), type(), rows.getPositionCount());
  }

  /** Evaluates several expressions. */
  static Column[] evaluate(List<ColumnExpression> expressions, TsBlock rows)
      throws StatusException {
    Column[] columns = new Column[expressions.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = expressions.get(i).evaluate(rows);
    }
    return columns;
  }
}
