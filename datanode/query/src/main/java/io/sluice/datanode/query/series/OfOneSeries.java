package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/** Adapts a function of one series to rows; rows without a value are skipped. */
public record OfOneSeries(SeriesTransform transform) implements RowTransform {
  @Override
  public TSDataType type() {
    return transform.type();
  }

  @Override
  public void take(long timeMs, Column[] values, int row, NewPoints made) throws StatusException {
    if (!values[0].isNull(row)) {
      transform.take(timeMs, values[0], row, made);
    }
  }

  @Override
  public void end(NewPoints made) throws StatusException {
    transform.end(made);
  }

  @Override
  public long heapBytes() {
    return transform.heapBytes();
  }
}
