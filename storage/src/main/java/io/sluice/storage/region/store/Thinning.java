package io.sluice.storage.region.store;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.memtable.MemTable;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.List;
import java.util.Optional;

/**
 * Gives pipes only those points of a closed range that its file has after {@code LOSS=SDT}.
 *
 * @param image at the end of the range
 * @param keptToMs no point up to this timestamp is removed
 */
record Thinning(RegionImage image, long keptToMs) {
  static final Thinning NONE = new Thinning(RegionImage.EMPTY, Long.MAX_VALUE);

  /** Returns whether a deadband may remove any of these points. */
  static boolean affects(RegionImage image, List<WrittenPoints> written) {
    return written.stream()
        .filter(points -> points.run() != null)
        .anyMatch(
            points ->
                withDeadband(image, new SeriesKey(points.device(), points.spec().measurement()))
                    .isPresent());
  }

  private static Optional<SeriesInfo> withDeadband(RegionImage image, SeriesKey key) {
    return image.series(key).filter(series -> !series.properties().deadband().isEmpty());
  }

  /** Returns the kept points that were written in the log range {@code (after, end]}. */
  List<SeriesPoints> kept(RangeRows.RouteRows rows, long after, long end) {
    List<SeriesPoints> written = rows.table.points(after, end);
    if (keptToMs == Long.MAX_VALUE) {
      return written;
    }
    RegionView.Memory kept = view(rows, after, end);
    return written.stream()
        .flatMap(
            column ->
                kept.points(SeriesInfo.of(column.series()).key()).as(column.series()).stream())
        .toList();
  }

  /** Like {@link #kept}, but reads one series at a time. */
  RegionView.Memory view(RangeRows.RouteRows rows, long after, long end) {
    return new Kept(rows.route.isHere() ? this : NONE, rows.table, rows.route, after, end);
  }

  private record Kept(Thinning by, MemTable table, Route route, long start, long end)
      implements RegionView.Memory {
    @Override
    public long rows() {
      return table.rows();
    }

    @Override
    public boolean holds(String device) {
      return table.holds(device);
    }

    @Override
    public long earliestAfter(long index) {
      return table.earliest(index, end);
    }

    @Override
    public PointBatch points(SeriesKey key) {
      Optional<SeriesInfo> thinned = withDeadband(by.image, key);
      return thinned.isPresent()
          ? table.thinnedPoints(thinned.get(), by.keptToMs, start, end)
          : table.points(key, start, end);
    }
  }
}
