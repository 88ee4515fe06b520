package io.sluice.datanode.query.operator;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.series.NewPoints;
import io.sluice.datanode.query.series.RowTransform;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/** The points that a function makes of a series, as rows of one column. */
public final class TransformedRows extends RowsOver {
  private final Evaluation series;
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
    this.series = new Evaluation(series, memory);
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
        transform.takeAll(block.getTimeColumn(), series.of(block), block.getPositionCount(), made);
        memory.resize(transform.heapBytes());
      }
    }
    TsBlock points = made.isEmpty() ? null : made.take();
    memory.resize((ended ? 0 : transform.heapBytes()) + BlockSizes.of(points));
    return points;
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
