package io.sluice.datanode.query.aggregate;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.block.column.ColumnBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** {@code mode}: the value that comes most often; of several, the one seen first. */
final class Mode implements Accumulator {
  /** Limit of distinct values in one group, all of which are in memory. */
  private static final int VALUES_MAX = 100_000;

  /** The heap for an entry with its boxed value and count. */
  private static final int ENTRY_BYTES = 88;

  private final Reservation memory = Reservation.open();
  private final Map<Object, Long> counts = new LinkedHashMap<>();

  static Aggregation of(List<TSDataType> types, Attributes attributes) throws StatusException {
    Arguments.require(1, types, attributes);
    return new Aggregation(types.get(0), Mode::new);
  }

  @Override
  public void add(Column times, Column[] arguments, int from, int to) throws StatusException {
    for (int row = from; row < to; row++) {
      if (!arguments[0].isNull(row)) {
        count(arguments[0].getObject(row), Weights.of(arguments, row));
      }
    }
  }

  private void count(Object value, long times) throws StatusException {
    int distinct = counts.size();
    counts.merge(value, times, Long::sum);
    if (counts.size() > distinct) {
      memory.add(ENTRY_BYTES + (value instanceof Binary text ? PointBatch.heapBytes(text) : 0));
    }
    if (counts.size() > VALUES_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "mode cannot process more than %d distinct values".formatted(VALUES_MAX));
    }
  }

  @Override
  public void merge(Accumulator other) throws StatusException {
    for (Map.Entry<Object, Long> one : ((Mode) other).counts.entrySet()) {
      count(one.getKey(), one.getValue());
    }
  }

  @Override
  public void write(ColumnBuilder results) {
    Object most = null;
    long times = 0;
    for (Map.Entry<Object, Long> one : counts.entrySet()) {
      if (one.getValue() > times) {
        most = one.getKey();
        times = one.getValue();
      }
    }
    if (most == null) {
      results.appendNull();
    } else {
      results.writeObject(most);
    }
  }

  @Override
  public void discard() {
    counts.clear();
    memory.close();
  }
}
