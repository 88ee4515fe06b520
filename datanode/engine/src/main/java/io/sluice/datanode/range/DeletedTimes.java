package io.sluice.datanode.range;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.query.plan.StoredBoundaries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The times that a statement deletes from each series. Other series and other times depend on an
 * {@code @online} or {@code @quality}, on the last point of a {@code @sequence}, and on the
 * qualities of a series that stays. A wildcard therefore deletes these only if it has their
 * {@code @}.
 */
final class DeletedTimes {
  private final List<Found> series;
  private final List<PathPattern> patterns;
  private final TimeRange times;

  /** The series that keep some or all points of the range. */
  private final Map<SeriesKey, TimeRange> narrowed = new HashMap<>();

  DeletedTimes(
      ClusterRegions regions, List<Found> series, List<PathPattern> patterns, TimeRange times)
      throws StatusException {
    this.series = series;
    this.patterns = patterns;
    this.times = times;
    List<Found> unnamed = series.stream().filter(one -> !isNamed(one)).toList();
    for (String kept : List.of(Quality.ONLINE, Quality.SHARED)) {
      called(unnamed, kept).forEach(one -> narrowed.put(one.key(), TimeRange.NONE));
    }
    spareQualities(regions, unnamed);
    StoredBoundaries.lastPoints(regions, called(unnamed, Quality.SEQUENCE), TimeRange.ALL)
        .forEach(
            (key, last) -> {
              if (times.contains(last.time())) {
                narrowed.put(key, times.intersect(TimeRange.before(last.time())));
              }
            });
  }

  private boolean isNamed(Found one) {
    String measurement = one.key().measurement();
    return !Quality.isReserved(measurement)
        || patterns.stream()
            .anyMatch(
                pattern ->
                    Quality.isSelectedBy(pattern, measurement) && one.series().matchedBy(pattern));
  }

  private static List<Found> called(List<Found> series, String measurement) {
    return series.stream().filter(one -> one.key().measurement().equals(measurement)).toList();
  }

  private void spareQualities(ClusterRegions regions, List<Found> unnamed) throws StatusException {
    Set<SeriesKey> subjects = new HashSet<>();
    for (Found one : unnamed) {
      String subject = Quality.subjectOf(one.key().measurement());
      if (!subject.isEmpty()) {
        subjects.add(new SeriesKey(one.key().device(), subject));
      }
    }
    series.stream()
        .map(Found::key)
        .filter(key -> !narrowed.containsKey(key))
        .forEach(subjects::remove);
    if (subjects.isEmpty()) {
      return;
    }
    List<PathPattern> paths = subjects.stream().map(key -> PathPattern.parse(key.path())).toList();
    for (Found kept : SelectedSeries.matching(regions, paths)) {
      narrowed.put(
          new SeriesKey(kept.key().device(), Quality.measurementOf(kept.key().measurement())),
          TimeRange.NONE);
    }
  }

  /** Deletes the points. A region in which some stay gets the paths instead of the patterns. */
  void delete() throws StatusException {
    var entries = new RegionEntries();
    for (List<Found> part :
        series.stream().collect(Collectors.groupingBy(one -> one.region().id())).values()) {
      entriesOf(part).forEach(entry -> entries.add(part.get(0).region(), entry));
    }
    entries.propose();
  }

  private List<LogEntry> entriesOf(List<Found> ofRegion) {
    if (ofRegion.stream().noneMatch(one -> narrowed.containsKey(one.key()))) {
      return List.of(new LogEntry.DeleteData(patterns, times));
    }
    Map<TimeRange, List<PathPattern>> paths = new LinkedHashMap<>();
    for (Found one : ofRegion) {
      TimeRange range = narrowed.getOrDefault(one.key(), times);
      if (!range.empty()) {
        paths
            .computeIfAbsent(range, first -> new ArrayList<>())
            .add(PathPattern.parse(one.key().path()));
      }
    }
    List<LogEntry> entries = new ArrayList<>();
    paths.forEach(
        (range, all) ->
            BoundaryPoints.parts(all)
                .forEach(some -> entries.add(new LogEntry.DeleteData(List.copyOf(some), range))));
    return List.copyOf(entries);
  }
}
