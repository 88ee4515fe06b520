package io.sluice.datanode.query.plan;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.GapSchema;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The series that record when others are unknown. They are found regardless of the user's
 * privileges and of TTLs, so that an answer does not depend on them. Thread-safe.
 */
public final class GapSeries {
  private final ClusterRegions regions;
  private final Map<String, SelectedSeries.Found> byPath = new HashMap<>();

  /** The last timestamp of each {@code @sequence}, as of its first use by the query. */
  private final Map<SeriesKey, Long> collected = new ConcurrentHashMap<>();

  private final List<SelectedSeries.Found> all;
  private final GapSchema schema =
      key -> Optional.ofNullable(at(key.path())).map(SelectedSeries.Found::series);

  /** The horizons of all series, as of the first use of any; null before that. */
  private volatile Map<SeriesKey, SeriesHorizon> delivered;

  /**
   * The series that apply to one series.
   *
   * @param shared each {@code @quality} above it
   * @param online from all levels above it
   */
  record Of(
      SelectedSeries.Found series,
      Optional<SelectedSeries.Found> quality,
      List<SelectedSeries.Found> shared,
      List<SelectedSeries.Found> online,
      Optional<SelectedSeries.Found> sequence) {
    /** Returns those whose bad qualities end a value. */
    Stream<SelectedSeries.Found> qualities() {
      return Stream.concat(quality.stream(), shared.stream());
    }

    /** Returns those that a scan reads together with the series. */
    Stream<SelectedSeries.Found> scanned() {
      return Stream.concat(qualities(), online.stream());
    }
  }

  /** Finds them for some series, in regions that hide nothing. */
  GapSeries(ClusterRegions regions, List<SelectedSeries.Found> series) throws StatusException {
    this.regions = regions;
    this.all = series;
    Map<String, Set<String>> byDatabase = new HashMap<>();
    Set<String> devices = new HashSet<>();
    for (SelectedSeries.Found one : series) {
      Set<String> paths = byDatabase.computeIfAbsent(one.database(), first -> new HashSet<>());
      paths.add(GapSchema.qualityKey(one.key()).path());
      if (devices.add(one.series().device())) {
        GapSchema.sourceKeys(one.series().device()).forEach(key -> paths.add(key.path()));
      }
    }
    Map<String, List<PathPattern>> patterns = new HashMap<>();
    byDatabase.forEach(
        (name, paths) -> patterns.put(name, paths.stream().map(PathPattern::parse).toList()));
    for (SelectedSeries.Found one : SelectedSeries.inDatabases(regions, patterns)) {
      // An outage that has begun at an expired time still applies to the values that remain.
      boolean ofSource = Quality.isOfSource(one.key().measurement());
      RegionAccess region = ofSource ? one.region().withExpiredPoints() : one.region();
      byPath.put(one.key().path(), new SelectedSeries.Found(one.series(), one.database(), region));
    }
  }

  /** Returns one of these series, or null. */
  SelectedSeries.Found at(String path) {
    return byPath.get(path);
  }

  Of of(SelectedSeries.Found one) {
    SeriesKey key = one.key();
    return new Of(
        one,
        schema.qualitiesOf(key).map(this::found),
        Quality.isReserved(key.measurement()) ? List.of() : above(key, Quality.SHARED),
        // Otherwise @online could never be seen as false.
        key.measurement().equals(Quality.ONLINE) ? List.of() : above(key, Quality.ONLINE),
        above(key, Quality.SEQUENCE).stream().findFirst());
  }

  /** Returns the region in which a series is read if it records gaps. */
  RegionAccess regionOf(SelectedSeries.Found one) {
    return byPath.getOrDefault(one.key().path(), one).region();
  }

  boolean holdsValues(SelectedSeries.Found one) {
    return schema.holdsValues(one.series());
  }

  private List<SelectedSeries.Found> above(SeriesKey key, String measurement) {
    return schema.above(key, measurement).map(this::found).toList();
  }

  private SelectedSeries.Found found(SeriesInfo series) {
    return at(series.key().path());
  }

  /**
   * Reads how far the senders and the collectors of some series have come. This must precede the
   * reading of their values, so that these are complete up to that time.
   */
  void readHorizons(List<Of> series) throws StatusException {
    readDelivered();
    List<SelectedSeries.Found> unread =
        series.stream()
            .flatMap(one -> one.sequence().stream())
            .filter(one -> !collected.containsKey(one.key()))
            .toList();
    Map<SeriesKey, PointLookup.Row> latest = LatestPoints.of(regions, unread, TimeRange.ALL);
    for (SelectedSeries.Found one : unread) {
      PointLookup.Row last = latest.get(one.key());
      collected.putIfAbsent(one.key(), last == null ? Long.MAX_VALUE : last.time());
    }
  }

  /** Reads only how far the senders have come, for {@link #endsOf}. */
  synchronized void readDelivered() throws StatusException {
    if (delivered == null) {
      Stream<SelectedSeries.Found> sources =
          byPath.values().stream()
              .filter(one -> GapSchema.isOnline(one.series()) || GapSchema.isShared(one.series()));
      delivered =
          SenderHorizons.of(regions, Stream.concat(all.stream(), sources).toList(), Map.of());
    }
  }

  /** Returns the last time up to which a series has been collected and delivered. */
  long horizonOf(Of series) {
    return Math.min(
        delivered.get(series.series().key()).last(),
        series.sequence().map(one -> collected.get(one.key())).orElse(Long.MAX_VALUE));
  }

  /** See {@link SeriesHorizon#ends}. Where an outage may be missing, no value holds either. */
  Map<Long, Long> endsOf(Of series) {
    return Stream.concat(series.shared().stream(), series.online().stream())
        .map(source -> delivered.get(source.key()))
        .reduce(delivered.get(series.series().key()), (own, source) -> own.withEnds(source.ends()))
        .ends();
  }
}
