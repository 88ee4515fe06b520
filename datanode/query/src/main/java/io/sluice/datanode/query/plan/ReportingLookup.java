package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Finds out how series report, and decides the sampling of those that have none yet. */
public final class ReportingLookup {
  private ReportingLookup() {}

  /**
   * Returns an entry for each path that names one of the {@code held} series, also by an alias.
   *
   * @param forTable whether to omit the series whose points are all valid readings. A table does
   *     not hold these, because that would carry the last reading into an outage.
   */
  public static Map<String, Reporting> of(
      SelectedSeries held, List<String> paths, boolean forTable, SamplingDecider decider)
      throws StatusException {
    GapSeries gaps = held.gaps();
    BiPredicate<SeriesInfo, SelectedSeries.Found> wanted =
        (series, found) ->
            !forTable || series.sampling().isOnChange() || gaps.of(found).quality().isPresent();
    List<SelectedSeries.Found> all = held.all();
    List<SeriesInfo> decided = decider.decide(all, gaps, one -> wanted.test(one.series(), one));
    Map<SeriesKey, SelectedSeries.Found> kept = new LinkedHashMap<>();
    for (int i = 0; i < all.size(); i++) {
      SelectedSeries.Found one = all.get(i);
      if (wanted.test(decided.get(i), one)) {
        kept.put(one.key(), new SelectedSeries.Found(decided.get(i), one.database(), one.region()));
      }
    }
    gaps.readHorizons(kept.values().stream().map(gaps::of).toList());
    Map<SeriesKey, PointLookup.Row> latest =
        LatestPoints.of(held.regions(), List.copyOf(kept.values()), TimeRange.ALL);
    Map<String, Reporting> byPath = new HashMap<>();
    for (String path : paths) {
      SelectedSeries.Found one = held.at(path) == null ? null : kept.get(held.at(path).key());
      if (one != null) {
        GapSeries.Of own = gaps.of(one);
        PointLookup.Row last = latest.get(one.key());
        byPath.put(
            path,
            new Reporting(
                one.series(),
                own.sequence().isPresent(),
                gaps.horizonOf(own),
                last == null ? Long.MIN_VALUE : last.time()));
      }
    }
    return byPath;
  }
}
