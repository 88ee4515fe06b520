package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.storage.read.BlockSizes;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Computes columns for one block after another, and reserves them until the next block. An
 * expression that makes texts reserves these itself.
 */
final class Evaluation {
  private final Reservation memory;
  private final List<ColumnExpression> expressions;
  private final int computed;

  Evaluation(List<ColumnExpression> expressions, Reservation owner) {
    this.memory = owner.part();
    this.expressions = expressions;
    this.computed =
        (int)
            expressions.stream()
                .filter(one -> !(one instanceof InputColumn || one instanceof Constant))
                .count();
  }

  /** Returns the number of columns that need arrays of their own. */
  int computed() {
    return computed;
  }

  /** Returns a column for each expression. */
  Column[] of(TsBlock block) throws StatusException {
    return memory.replace(
        () -> {
          Reservation.current()
              .add(computed == 0 ? 0 : BlockSizes.of(block.getPositionCount(), computed));
          return ColumnExpression.evaluate(expressions, block);
        });
  }

  /** Releases the last columns. */
  void clear() throws StatusException {
    memory.replace(() -> null);
  }
}
