package io.sluice.datanode.statement.schema;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.plan.ScanPlan;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.schema.ClusterSeriesSearch.Found;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds the series that have a point in given time ranges, reading one point of each at most. */
final class ActiveSeries {
  private static final int SERIES_PER_REQUEST = 1_000;

  private ActiveSeries() {}

  /** Returns the active series in their order. Deleted and expired points do not count. */
  static List<Found> among(ClusterRegions regions, List<Found> series, List<TimeRange> times)
      throws StatusException {
    Set<SeriesKey> active = new HashSet<>();
    for (TimeRange range : times) {
      List<Found> open =
          series.stream().filter(one -> !active.contains(one.series().key())).toList();
      for (int from = 0; from < open.size(); from += SERIES_PER_REQUEST) {
        addActive(
            regions,
            open.subList(from, Math.min(open.size(), from + SERIES_PER_REQUEST)),
            range,
            active);
      }
    }
    return series.stream().filter(one -> active.contains(one.series().key())).toList();
  }

  private static void addActive(
      ClusterRegions regions, List<Found> series, TimeRange range, Set<SeriesKey> active)
      throws StatusException {
    ScanPlan plan = new ScanPlan(regions);
    for (Found one : series) {
      plan.place(new SelectedSeries.Found(one.series(), one.database(), one.region()));
    }
    try (RowBlocks rows = plan.summarize(range, Panes.ONE, List.of(Statistic.LAST_MS))) {
      TsBlock row = rows.next();
      for (int i = 0; row != null && i < series.size(); i++) {
        if (!row.getColumn(i).isNull(0)) {
          active.add(series.get(i).series().key());
        }
      }
    }
  }
}
