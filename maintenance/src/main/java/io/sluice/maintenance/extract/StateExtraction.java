package io.sluice.maintenance.extract;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.BackedUpState;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.DescendingPoints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** Finds the state of the held series of a backup at the boundaries of a range. Not thread-safe. */
final class StateExtraction {
  private final TimeRange times;
  private final PathPrefix prefix;
  private final long backupTime;
  private final Set<String> online = new HashSet<>();

  /** The last point of each {@code @sequence}, by its path. */
  private final Map<String, Boundary> sequences = new HashMap<>();

  /** The bad points of each {@code @quality}, by its path and their time. */
  private final Map<String, NavigableMap<Long, Point>> badQualities = new HashMap<>();

  /** The searches for a {@link BackedUpState}. */
  private record Wanted(
      SeriesInfo series,
      long horizon,
      BoundarySearch start,
      BoundarySearch end,
      BoundarySearch last) {
    Stream<BoundarySearch> searches() {
      return Stream.of(start, end, last).filter(Objects::nonNull);
    }
  }

  /** Prepares the restore of a range from a backup that has all writes before a timestamp. */
  StateExtraction(TimeRange times, PathPrefix prefix, long backupTime) {
    this.times = times;
    this.prefix = prefix;
    this.backupTime = backupTime;
  }

  /**
   * Notes the {@code @online}, {@code @sequence} and {@code @quality} among some series. They also
   * apply to the other regions of their database.
   *
   * @param shown returns the times of a device that had not expired
   */
  void addSources(BackedUpRegion region, List<SeriesInfo> series, Function<String, TimeRange> shown)
      throws IOException {
    series.stream().filter(StateExtraction::isOnline).forEach(one -> online.add(one.key().path()));
    List<SeriesInfo> counters = series.stream().filter(StateExtraction::isSequence).toList();
    List<BoundarySearch> searches =
        counters.stream().map(one -> new BoundarySearch(one.key(), null, Long.MAX_VALUE)).toList();
    search(region, new SelectedPoints(region.image(), counters, shown), searches);
    for (int i = 0; i < counters.size(); i++) {
      sequences.put(counters.get(i).key().path(), searches.get(i).result());
    }
    List<SeriesInfo> shared = series.stream().filter(StateExtraction::isShared).toList();
    addQualities(region, new SelectedPoints(region.image(), shared, shown), shared);
  }

  /** Of two points with the same timestamp, that of the file which is read first counts. */
  private void addQualities(BackedUpRegion region, SelectedPoints points, List<SeriesInfo> shared)
      throws IOException {
    Map<String, NavigableMap<Long, Point>> all = new HashMap<>();
    for (SealedFile file : shared.isEmpty() ? List.<SealedFile>of() : points.files()) {
      region.consume(
          file,
          source -> {
            var content = new DescendingPoints(source, key -> points.omitted(file, key));
            for (SeriesInfo one : shared) {
              Map<Long, Point> own =
                  all.computeIfAbsent(one.key().path(), first -> new TreeMap<>());
              content.descend(
                  one.key(),
                  TimeRange.ALL,
                  point -> {
                    own.putIfAbsent(point.time(), point);
                    return true;
                  });
            }
            return null;
          });
    }
    all.values().forEach(own -> own.values().removeIf(point -> !point.isBad()));
    badQualities.putAll(all);
  }

  /** Returns the states of the restored series of a region, which include their gap series. */
  List<BackedUpState> statesOf(
      BackedUpRegion region, List<SeriesInfo> series, Function<String, TimeRange> shown)
      throws IOException {
    List<BackedUpState> states = new ArrayList<>();
    List<Wanted> wanted = new ArrayList<>();
    for (SeriesInfo one : series) {
      Boundary sequence = sequences.get(one.key().path());
      SeriesKey qualities = qualitiesOf(region, one);
      if (sequence != null) {
        states.add(
            new BackedUpState(mapped(one), one.spec().type(), backupTime, null, null, sequence));
      } else if (isOnline(one)) {
        wanted.add(wanted(one, null, backupTime));
      } else if (Boundary.holdsValues(one, qualities != null || hasSource(one))) {
        wanted.add(wanted(one, qualities, horizonOf(one)));
      }
    }
    search(
        region,
        new SelectedPoints(region.image(), series, shown),
        wanted.stream().flatMap(Wanted::searches).toList());
    for (Wanted one : wanted) {
      states.add(
          new BackedUpState(
              mapped(one.series()),
              one.series().spec().type(),
              one.horizon(),
              result(one.series(), one.start()),
              result(one.series(), one.end()),
              result(one.series(), one.last())));
    }
    return states;
  }

  private Wanted wanted(SeriesInfo series, SeriesKey qualities, long horizon) {
    boolean hasStart = times.first() != Long.MIN_VALUE && times.first() <= horizon;
    boolean passesHorizon = times.first() <= horizon && horizon < times.last() && !isOnline(series);
    return new Wanted(
        series,
        horizon,
        hasStart ? new BoundarySearch(series.key(), qualities, times.first()) : null,
        times.last() == Long.MAX_VALUE
            ? null
            : new BoundarySearch(series.key(), qualities, times.last() + 1),
        passesHorizon ? new BoundarySearch(series.key(), qualities, horizon + 1) : null);
  }

  private static void search(
      BackedUpRegion region, SelectedPoints points, List<BoundarySearch> searches)
      throws IOException {
    for (SealedFile file : points.files()) {
      List<BoundarySearch> open =
          searches.stream().filter(one -> one.wanted().overlaps(file.times())).toList();
      if (!open.isEmpty()) {
        region.consume(
            file,
            source -> {
              var content = new DescendingPoints(source, key -> points.omitted(file, key));
              for (BoundarySearch one : open) {
                one.read(content);
              }
              return null;
            });
      }
    }
  }

  private static SeriesKey qualitiesOf(BackedUpRegion region, SeriesInfo series) {
    return region
        .image()
        .series(new SeriesKey(series.device(), Quality.measurementOf(series.spec().measurement())))
        .filter(one -> ExactConversion.convertible(TSDataType.INT32, one.spec().type()))
        .map(SeriesInfo::key)
        .orElse(null);
  }

  private boolean hasSource(SeriesInfo series) {
    return Quality.pathsAbove(series.device(), Quality.ONLINE).anyMatch(online::contains)
        || Quality.pathsAbove(series.device(), Quality.SEQUENCE).anyMatch(sequences::containsKey);
  }

  private long horizonOf(SeriesInfo series) {
    return Quality.pathsAbove(series.device(), Quality.SEQUENCE)
        .map(sequences::get)
        .filter(Objects::nonNull)
        .findFirst()
        .map(Boundary::value)
        .map(last -> Math.min(backupTime, last.time()))
        .orElse(backupTime);
  }

  private SeriesKey mapped(SeriesInfo series) {
    return new SeriesKey(prefix.map(series.device()), series.spec().measurement());
  }

  private Boundary result(SeriesInfo series, BoundarySearch search) {
    if (search == null) {
      return null;
    }
    Boundary state = search.result();
    for (String path : Quality.sharedBy(series.device(), series.spec().measurement()).toList()) {
      Map.Entry<Long, Point> bad =
          badQualities.getOrDefault(path, Collections.emptyNavigableMap()).lowerEntry(state.time());
      state = bad == null ? state : state.endedBy(bad.getValue());
    }
    return state;
  }

  private static boolean isShared(SeriesInfo series) {
    return series.spec().measurement().equals(Quality.SHARED)
        && ExactConversion.convertible(TSDataType.INT32, series.spec().type());
  }

  private static boolean isOnline(SeriesInfo series) {
    return series.spec().measurement().equals(Quality.ONLINE)
        && series.spec().type() == TSDataType.BOOLEAN;
  }

  private static boolean isSequence(SeriesInfo series) {
    return series.spec().measurement().equals(Quality.SEQUENCE);
  }
}
