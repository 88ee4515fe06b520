package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiryCutoffs;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the changes of series from their regions, in rounds of limited size. Not thread-safe. */
final class SourceChanges {
  private static final int REQUEST_SERIES_MAX = 5_000;

  /** Rows that are at most this many windows apart are computed in one query. */
  private static final int GAP_WINDOWS = 64;

  private final ClusterRegions regions;
  private final WindowGrid grid;
  private final Map<UUID, LogPosition> after;
  private final long allFromMs;
  private final long lastMs;

  private final Map<SeriesKey, ChangedTimes.OfSeries> firstRound = new HashMap<>();
  private final Map<UUID, Long> expiredBefore = new HashMap<>();
  private List<Pending> pending;

  private record Pending(SelectedSeries.Found series, long fromMs) {}

  /**
   * Prepares the first round.
   *
   * @param times those that are of interest
   * @param allFromMs points from this time on count even if they are not after the positions
   */
  SourceChanges(
      ClusterRegions regions,
      List<SelectedSeries.Found> series,
      WindowGrid grid,
      Map<UUID, LogPosition> after,
      TimeRange times,
      long allFromMs) {
    this.regions = regions;
    this.grid = grid;
    this.after = after;
    this.allFromMs = allFromMs;
    this.lastMs = times.last();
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

  /** Returns the next ranges with new points, by series. */
  Map<SeriesKey, List<TimeRange>> next() throws StatusException {
    List<List<Pending>> requests = new ArrayList<>();
    for (List<Pending> ofRegion :
        pending.stream()
            .collect(Collectors.groupingBy(one -> one.series().region().id()))
            .values()) {
      for (int from = 0; from < ofRegion.size(); from += REQUEST_SERIES_MAX) {
        requests.add(ofRegion.subList(from, Math.min(ofRegion.size(), from + REQUEST_SERIES_MAX)));
      }
    }
    List<ChangedTimes> answers = regions.each(requests, this::ask);
    Map<SeriesKey, List<TimeRange>> written = new HashMap<>();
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
            .map(one -> new ChangedTimes.Scan(one.series().series().key(), one.fromMs()))
            .toList();
    LogPosition position = after.getOrDefault(region.id(), ChangedTimes.START);
    return region.ask(
        new ChangedTimesRequest(
            new ChangedTimes.Query(
                scans,
                position,
                allFromMs,
                lastMs,
                GAP_WINDOWS * Math.min(grid.stepTicks(), Long.MAX_VALUE / GAP_WINDOWS),
                grid.lengthTicks())));
  }

  private void take(
      List<Pending> request, ChangedTimes answer, Map<SeriesKey, List<TimeRange>> written) {
    UUID region = request.get(0).series().region().id();

    expiredBefore.put(region, answer.expiredBefore());
    for (int i = 0; i < request.size(); i++) {
      SelectedSeries.Found series = request.get(i).series();
      ChangedTimes.OfSeries changes = answer.series().get(i);
      firstRound.putIfAbsent(series.series().key(), changes);
      written.put(series.series().key(), changes.written());
      if (changes.resumeMs() != ChangedTimes.OfSeries.COMPLETE) {
        pending.add(new Pending(series, changes.resumeMs()));
      }
    }
  }

  /** Returns what the first round has told about a series. */
  ChangedTimes.OfSeries of(SelectedSeries.Found series) {
    return firstRound.get(series.series().key());
  }

  /** Returns the times at which a series has lost rows, apart from those that its TTL hides now. */
  Stream<TimeRange> gone(SelectedSeries.Found series) {
    long removedBefore = expiredBefore.get(series.region().id());
    if (removedBefore == Long.MIN_VALUE) {
      return of(series).gone().stream();
    }
    ExpiryCutoffs cutoffs = regions.cutoffs(series.database());
    boolean ttlWasRaised =
        removedBefore
            > DatabaseTtl.firstTime(
                cutoffs.ttl().shortestMs(), cutoffs.nowMs(), regions.precision());
    return Stream.concat(
        of(series).gone().stream(),
        ttlWasRaised
            ? Stream.of(new TimeRange(Long.MIN_VALUE, removedBefore - 1))
            : Stream.empty());
  }

  /**
   * Returns the present positions of all regions that can have matching series. They must be read
   * before the series are listed, or the rows of a series that appears in between would be missed.
   */
  static Map<UUID, LogPosition> positions(ClusterRegions regions, List<PathPattern> patterns)
      throws StatusException {
    List<RegionAccess> all = new ArrayList<>();
    for (String database : regions.databasesOf(patterns)) {
      all.addAll(regions.regions(database));
    }
    var noSeries =
        new ChangedTimesRequest(new ChangedTimes.Query(List.of(), ChangedTimes.START, 0, 0, 0, 0));
    return regions
        .each(all, region -> Map.entry(region.id(), region.ask(noSeries).position()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
