package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.series.NewPoints;
import io.sluice.datanode.query.series.RowTransform;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** The points that a function makes of a series, as rows of one column. */
public final class TransformedRows extends RowsOver {
  private final List<ColumnExpression> series;
  private final RowTransform transform;
  private final NewPoints made;
  private boolean ended;

  /**
   * @param rows in ascending order of time
   * @param series what the function is given
   * @param transform closed with these
   */
  public TransformedRows(RowBlocks rows, List<ColumnExpression> series, RowTransform transform) {
    super(rows);
    this.series = series;
    this.transform = transform;
    this.made = new NewPoints(transform.type());
  }

  @Override
  public TsBlock next() throws StatusException {
    while (made.isEmpty() && !ended) {
      TsBlock block = rows.next();
      if (block == null) {
        ended = true;
        transform.end(made);
      } else {
        take(block);
      }
    }
    return made.isEmpty() ? null : made.take();
  }

  private void take(TsBlock block) throws StatusException {
    Column[] values = new Column[series.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = series.get(i).evaluate(block);
    }
    transform.takeAll(block.getTimeColumn(), values, block.getPositionCount(), made);
  }

  @Override
  public void close() {
    try {
      transform.close();
    } finally {
      super.close();
    }
  }
}
