package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.continuous.core.SourceFacts;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.request.ChangedTimesRequest;
import io.sluice.storage.change.ChangedTimes;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Answers the core's questions about single series. Not thread-safe. */
final class SourceRows implements SourceFacts.Rows {
  /** Stands in for the answer that a node of version 0.4.0 cannot give. */
  private static final ChangedTimes.OfSeries ASSUMED =
      new ChangedTimes.OfSeries(
          TimeSet.of(TimeRange.ALL), /* local= */ true, ChangedTimes.OfSeries.COMPLETE);

  private final SelectedSeries series;
  private final boolean upgraded;
  private final Map<SeriesKey, ChangedTimes.OfSeries> firstRows = new HashMap<>();

  SourceRows(SelectedSeries series, boolean upgraded) {
    this.series = series;
    this.upgraded = upgraded;
  }

  @Override
  public TimeSet windows(SeriesKey key, WindowGrid grid, TimeRange windows) throws StatusException {
    var rounds =
        new SourceChanges(
            series.regions(),
            List.of(series.source(key)),
            grid.shortestTicks(),
            Map.of(),
            grid.rowsOf(windows),
            Long.MIN_VALUE);
    List<TimeRange> times = new ArrayList<>();
    while (rounds.hasNext()) {
      rounds.next().values().forEach(written -> times.addAll(written.times().ranges()));
    }
    return grid.touching(new TimeSet(times));
  }

  @Override
  public long first(SeriesKey key) throws StatusException {
    return firstRow(key).written().span().first();
  }

  @Override
  public boolean areLocal(SeriesKey key) throws StatusException {
    return firstRow(key).local();
  }

  private ChangedTimes.OfSeries firstRow(SeriesKey key) throws StatusException {
    if (upgraded && !firstRows.containsKey(key)) {
      var onePoint =
          new ChangedTimes.Query(
              List.of(new ChangedTimes.Scan(key, WindowGrid.TIMES.first())),
              LogPosition.START,
              Long.MIN_VALUE,
              WindowGrid.TIMES.last(),
              0,
              1);
      firstRows.put(
          key, series.source(key).region().ask(new ChangedTimesRequest(onePoint)).series().get(0));
    }
    return firstRows.getOrDefault(key, ASSUMED);
  }

  /** Discards the answers so far. */
  void forget() {
    firstRows.clear();
  }
}
