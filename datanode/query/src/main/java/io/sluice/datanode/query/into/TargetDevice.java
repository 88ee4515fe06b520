package io.sluice.datanode.query.into;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** The series of one device that a query's rows go to. Counts their points; not thread-safe. */
final class TargetDevice {
  private final String device;
  private final boolean aligned;
  private final List<Series> series = new ArrayList<>();

  /**
   * @param copy its number among the statement's
   * @param block which value column of the blocks it gets
   */
  private record Series(int copy, int block, SeriesSpec spec) {}

  TargetDevice(String device, boolean aligned) {
    this.device = device;
    this.aligned = aligned;
  }

  void add(int copy, int block, SeriesSpec spec) {
    series.add(new Series(copy, block, spec));
  }

  /**
   * The points of one row, perhaps none.
   *
   * @param points by the numbers of the copies; what the row has is added
   */
  LogEntry.Row row(TsBlock block, int row, long timeMs, long[] points) throws StatusException {
    List<SeriesSpec> columns = new ArrayList<>(series.size());
    List<Object> values = new ArrayList<>(series.size());
    for (Series one : series) {
      Column column = block.getColumn(one.block());
      if (!column.isNull(row)) {
        columns.add(one.spec());
        values.add(converted(one.spec(), column.getObject(row)));
        points[one.copy()]++;
      }
    }
    return new LogEntry.Row(device, aligned, timeMs, columns, values);
  }

  private Object converted(SeriesSpec target, Object value) throws StatusException {
    try {
      return WiderType.value(target.type(), value);
    } catch (IllegalArgumentException e) {
      throw new StatusException(
          StatusCode.METADATA_ERROR,
          "%s.%s is %s, which cannot represent %s exactly. Use CAST to round it."
              .formatted(device, target.measurement(), target.type(), value),
          e);
    }
  }
}
