package io.sluice.storage.read.series;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import org.apache.tsfile.enums.TSDataType;

/** A memtable's points of one series. */
final class MemorySource extends SeriesSource {
  /** The parts of the points, their concatenation and their sorted copy exist at the same time. */
  private static final int COPIES_MAX = 3;

  private final RegionView.Memory memory;
  private final SeriesKey key;
  private final TSDataType type;
  private final DeletedRanges hidden;
  private final ScanOrder order;
  private final Reservation copy;
  private boolean read;

  MemorySource(
      long rank,
      long bound,
      RegionView.Memory memory,
      SeriesKey key,
      TSDataType type,
      DeletedRanges hidden,
      ScanOrder order,
      Reservation copy) {
    super(rank, bound);
    this.copy = copy;
    this.memory = memory;
    this.key = key;
    this.type = type;
    this.hidden = hidden;
    this.order = order;
  }

  @Override
  boolean refine() throws StatusException {
    if (read) {
      return false;
    }
    read = true;
    copy.resize(memory.copiedPoints(key) * PointBatch.POINT_BYTES * COPIES_MAX);
    PointBatch all = memory.points(key);
    if (all == null || all.count() == 0) {
      return false;
    }
    PointBatch left = hidden.leaveOut(all);
    if (left.count() == 0) {
      return false;
    }
    // Checked for visible points only: a dropped series may exist again with another type.
    PointTypes.check(key, type, left.type(), () -> "memory");
    provide(order.keyed(ExactConversion.widen(left, type)));
    copy.resize((long) left.count() * PointBatch.POINT_BYTES);
    return true;
  }

  @Override
  void release() {
    copy.close();
  }

  @Override
  boolean isLocated() {
    return read;
  }

  @Override
  boolean hasMore() {
    return false;
  }

  @Override
  KeyedPoints peek() {
    PointBatch last = order == ScanOrder.DESCENDING ? memory.lastPoints(key) : null;
    boolean usable =
        last != null && last.count() > 0 && last.type() == type && !hidden.touch(last.range());
    return usable ? order.keyed(last) : null;
  }
}
