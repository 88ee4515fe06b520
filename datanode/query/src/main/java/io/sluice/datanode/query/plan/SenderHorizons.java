package io.sluice.datanode.query.plan;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.HorizonsRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.SeriesKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Asks the regions how far the senders of some series are complete. */
public final class SenderHorizons {
  private static final int REQUEST_SERIES_MAX = 5_000;

  private SenderHorizons() {}

  /**
   * Returns the horizon of each series.
   *
   * @param after by region, the positions to which {@link SeriesHorizon#advanced} refers
   */
  public static Map<SeriesKey, SeriesHorizon> of(
      ClusterRegions regions, List<SelectedSeries.Found> series, Map<UUID, LogPosition> after)
      throws StatusException {
    Map<SeriesKey, SeriesHorizon> horizons = new HashMap<>();
    series.forEach(one -> horizons.put(one.key(), SeriesHorizon.UNLIMITED));
    if (!regions.features().supports(Feature.SOURCE_HORIZONS)) {
      return horizons;
    }
    List<List<SelectedSeries.Found>> requests =
        SelectedSeries.byRegion(series, one -> one, REQUEST_SERIES_MAX);
    List<List<SeriesHorizon>> answers =
        regions.each(
            requests,
            some ->
                some.get(0)
                    .region()
                    .ask(
                        new HorizonsRequest(
                            some.stream().map(SelectedSeries.Found::key).toList(),
                            after.getOrDefault(some.get(0).region().id(), LogPosition.START),
                            regions.precision())));
    for (int i = 0; i < requests.size(); i++) {
      for (int j = 0; j < requests.get(i).size(); j++) {
        horizons.put(requests.get(i).get(j).key(), answers.get(i).get(j));
      }
    }
    return horizons;
  }
}
