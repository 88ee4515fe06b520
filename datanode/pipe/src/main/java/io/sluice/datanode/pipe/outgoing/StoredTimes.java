package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.RegionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/**
 * The timestamps at which a view has points of a series, whatever their type. The types differ if
 * the series was altered, or deleted and created again. Not thread-safe.
 */
final class StoredTimes implements AutoCloseable {
  private final List<SeriesWalk> walks = new ArrayList<>();
  private final TSDataType type;

  StoredTimes(RegionReader reader, RegionView view, SeriesInfo series, TimeRange times)
      throws StatusException {
    this.type = series.spec().type();
    for (Map.Entry<TSDataType, PartsView> parts :
        PartsView.byType(reader, view, series.key(), times).entrySet()) {
      walks.add(new SeriesWalk(reader, parts.getValue(), series.withType(parts.getKey()), times));
    }
  }

  /** Returns whether there is no point at all. Call this before any other method. */
  boolean isEmpty() throws StatusException {
    for (SeriesWalk walk : walks) {
      if (walk.next()) {
        return false;
      }
    }
    return true;
  }

  /** Like {@link #contains}, for a point with another value than this one of the series' type. */
  boolean contradicts(long time, Object value) throws StatusException {
    for (SeriesWalk walk : walks) {
      Object stored = walk.valueAt(time);
      if (stored != null && !value.equals(ExactConversion.value(type, stored))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether there is a point at a time. The times of the calls must ascend. */
  boolean contains(long time) throws StatusException {
    for (SeriesWalk walk : walks) {
      if (walk.valueAt(time) != null) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    walks.forEach(SeriesWalk::close);
  }
}
