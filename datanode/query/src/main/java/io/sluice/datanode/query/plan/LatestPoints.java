package io.sluice.datanode.query.plan;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds the last point of many series within a range, with one request to each region. */
final class LatestPoints {
  private static final List<Statistic> WANTED = List.of(Statistic.LAST_MS, Statistic.LAST);

  private LatestPoints() {}

  /** Returns the points of those series that have any. A series may be given repeatedly. */
  static Map<SeriesKey, PointLookup.Row> of(
      ClusterRegions regions, List<SelectedSeries.Found> series, TimeRange times)
      throws StatusException {
    Map<SeriesKey, PointLookup.Row> points = new HashMap<>();
    var plan = new ScanPlan(regions);
    Map<SeriesKey, Integer> places = new HashMap<>();
    for (SelectedSeries.Found one : series) {
      if (Statistic.LAST.known(one.type())) {
        places.put(one.key(), plan.place(one));
      } else if (!points.containsKey(one.key())) {
        Optional<PointLookup.Row> row = nearest(regions, one, times, /* latest= */ true);
        if (row.isPresent()) {
          Reservation.current().add(BlockSizes.ofText(row.get().value(), 0));
          points.put(one.key(), row.get());
        }
      }
    }
    if (places.isEmpty() || times.empty()) {
      return points;
    }
    try (RowBlocks rows = plan.summarize(times, Panes.ONE, WANTED)) {
      TsBlock block = rows.next();
      places.forEach(
          (key, place) -> {
            if (block != null && !block.getColumn(2 * place).isNull(0)) {
              points.put(
                  key,
                  new PointLookup.Row(
                      block.getColumn(2 * place).getLong(0),
                      block.getColumn(2 * place + 1).getRegionCopy(0, 1)));
            }
          });
    }
    return points;
  }

  /** Returns the latest or the earliest point of one series. */
  static Optional<PointLookup.Row> nearest(
      ClusterRegions regions, SelectedSeries.Found series, TimeRange times, boolean latest)
      throws StatusException {
    var plan = new ScanPlan(regions);
    plan.place(series);
    try (RowBlocks rows = plan.open(times, latest, 1)) {
      return Optional.ofNullable(rows.next())
          .map(
              block ->
                  new PointLookup.Row(
                      block.getTimeByIndex(0), block.getColumn(0).getRegionCopy(0, 1)));
    }
  }
}
