package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/** Counts the points of series from their statistics. */
public final class PointCounts {
  private PointCounts() {}

  /** Returns the number of all points of each series. */
  public static List<Long> of(ClusterRegions regions, List<SelectedSeries.Found> series)
      throws StatusException {
    if (series.isEmpty()) {
      return List.of();
    }
    var plan = new ScanPlan(regions);
    List<Integer> places = series.stream().map(plan::place).toList();
    try (RowBlocks rows = plan.summarize(TimeRange.ALL, Panes.ONE, List.of(Statistic.COUNT))) {
      TsBlock block = rows.next();
      return places.stream()
          .map(
              i ->
                  block == null || block.getColumn(i).isNull(0) ? 0 : block.getColumn(i).getLong(0))
          .toList();
    }
  }
}
