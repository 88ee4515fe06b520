package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.continuous.core.StaleWindows;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.request.ChangedTimesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.change.ChangedTimes;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads the writes to series from their regions, in rounds of limited size. Not thread-safe. */
final class SourceChanges {
  private static final int REQUEST_SERIES_MAX = 5_000;

  /** The series of a request share this limit, which bounds its duration. */
  private static final int REQUEST_POINTS_MAX = 20_000_000;

  private final ClusterRegions regions;
  private final long gap;
  private final Map<UUID, LogPosition> after;
  private final long allFrom;
  private final long lastTime;
  private List<Pending> pending;

  private record Pending(SelectedSeries.Found series, long from) {}

  /**
   * Prepares the first round.
   *
   * @param gap rows that are at most this far apart form one range
   * @param times those that are of interest
   * @param allFrom rows from this time on count even if they are not after the positions
   */
  SourceChanges(
      ClusterRegions regions,
      List<SelectedSeries.Found> series,
      long gap,
      Map<UUID, LogPosition> after,
      TimeRange times,
      long allFrom) {
    this.regions = regions;
    this.gap = gap;
    this.after = after;
    this.allFrom = allFrom;
    this.lastTime = times.last();
    this.pending =
        series.stream()
            .map(
                one ->
                    new Pending(
                        one,
                        Math.max(times.first(), regions.firstShownTime(one.series().device()))))
            .toList();
  }

  boolean hasNext() {
    return !pending.isEmpty();
  }

  /** Returns the next writes of the series that have any. */
  Map<SeriesKey, StaleWindows.Written> next() throws StatusException {
    List<List<Pending>> requests =
        SelectedSeries.byRegion(pending, Pending::series, REQUEST_SERIES_MAX);
    List<ChangedTimes> answers = regions.each(requests, this::ask);
    Map<SeriesKey, StaleWindows.Written> written = new HashMap<>();
    pending = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      take(requests.get(i), answers.get(i), written);
    }
    return written;
  }

  private ChangedTimes ask(List<Pending> request) throws StatusException {
    RegionAccess region = request.get(0).series().region();
    List<ChangedTimes.Scan> scans =
        request.stream()
            .map(one -> new ChangedTimes.Scan(one.series().series().key(), one.from()))
            .toList();
    LogPosition position = after.getOrDefault(region.id(), LogPosition.START);
    return region.ask(
        new ChangedTimesRequest(
            new ChangedTimes.Query(
                scans, position, allFrom, lastTime, gap, REQUEST_POINTS_MAX / scans.size())));
  }

  private void take(
      List<Pending> request, ChangedTimes answer, Map<SeriesKey, StaleWindows.Written> written) {
    for (int i = 0; i < request.size(); i++) {
      SelectedSeries.Found series = request.get(i).series();
      ChangedTimes.OfSeries changes = answer.series().get(i);
      if (!changes.written().isEmpty()) {
        written.put(
            series.series().key(), new StaleWindows.Written(changes.written(), answer.recorded()));
      }
      if (changes.resumeAt() != ChangedTimes.OfSeries.COMPLETE) {
        pending.add(new Pending(series, changes.resumeAt()));
      }
    }
  }
}
