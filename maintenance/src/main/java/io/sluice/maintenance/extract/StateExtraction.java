package io.sluice.maintenance.extract;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.value.Quality;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.BackedUpState;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.GapSchema;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RemovedOutages;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.DescendingPoints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Finds the state of the held series of a backup at the boundaries of a range. Not thread-safe. */
final class StateExtraction {
  private final TimeRange times;
  private final PathPrefix prefix;
  private final TimePrecision precision;
  private final long backupTime;

  /** The {@code @online}, {@code @sequence} and {@code @quality} of all surveyed regions. */
  private final Map<SeriesKey, SeriesInfo> sources = new HashMap<>();

  /** The last point of each {@code @sequence}, by its path. */
  private final Map<String, Boundary> sequences = new HashMap<>();

  /** The bad points of each {@code @quality}, by its path and their time. */
  private final Map<String, NavigableMap<Long, Point>> badQualities = new HashMap<>();

  /** The ends of values that the removed points of these series cause. */
  private final Map<SeriesKey, Map<Long, Long>> removedOutages = new HashMap<>();

  /**
   * The searches for a {@link BackedUpState}.
   *
   * @param ends see {@link SeriesHorizon#ends}
   * @param lasts after the horizon and the ends
   * @param incomplete see {@link BackedUpState#incomplete}
   */
  private record Wanted(
      SeriesInfo series,
      long horizon,
      Map<Long, Long> ends,
      BoundarySearch start,
      BoundarySearch end,
      List<BoundarySearch> lasts,
      TimeSet incomplete) {
    Stream<BoundarySearch> searches() {
      return Stream.concat(Stream.of(start, end), lasts.stream()).filter(Objects::nonNull);
    }
  }

  /** Prepares the restore of a range from a backup that has all writes before a time. */
  StateExtraction(TimeRange times, PathPrefix prefix, TimePrecision precision, long backupMs) {
    this.times = times;
    this.prefix = prefix;
    this.precision = precision;
    this.backupTime = precision.fromMs(backupMs);
  }

  /**
   * Notes the {@code @online}, {@code @sequence} and {@code @quality} among some series. They also
   * apply to the other regions of their database.
   *
   * @param shown returns the times of a device that had not expired
   */
  void addSources(BackedUpRegion region, List<SeriesInfo> series, Function<String, TimeRange> shown)
      throws IOException {
    series.stream()
        .filter(one -> Quality.isOfSource(one.spec().measurement()))
        .forEach(one -> sources.put(one.key(), one));
    List<SeriesInfo> counters = series.stream().filter(GapSchema::isSequence).toList();
    List<BoundarySearch> searches =
        counters.stream().map(one -> new BoundarySearch(one.key(), null, Long.MAX_VALUE)).toList();
    search(region, new SelectedPoints(region.image(), counters, shown), searches);
    for (int i = 0; i < counters.size(); i++) {
      sequences.put(counters.get(i).key().path(), searches.get(i).result());
    }
    List<SeriesInfo> shared = series.stream().filter(GapSchema::isShared).toList();
    pointsOf(region, shared, shown)
        .forEach(
            (key, points) -> {
              points.values().removeIf(point -> !point.isBad());
              badQualities.put(key.path(), points);
            });
    addRemovedOutages(region, series);
  }

  private void addRemovedOutages(BackedUpRegion region, List<SeriesInfo> series)
      throws IOException {
    Map<SeriesKey, RemovedOutages> removed = region.image().removals().outages();
    List<SeriesInfo> open =
        series.stream()
            .filter(GapSchema::isOnline)
            .filter(one -> region.image().removals().outagesOf(one.key()).openSince().isPresent())
            .toList();
    Map<SeriesKey, NavigableMap<Long, Point>> remaining =
        pointsOf(region, open, device -> TimeRange.ALL);
    removed.forEach(
        (key, outages) -> {
          OptionalLong nextOnline =
              remaining
                  .getOrDefault(key, Collections.emptyNavigableMap())
                  .tailMap(outages.openSince().orElse(Long.MAX_VALUE))
                  .values()
                  .stream()
                  .filter(point -> (Boolean) point.value())
                  .mapToLong(Point::time)
                  .findFirst();
          removedOutages.put(key, outages.ends(nextOnline));
        });
  }

  /** Of two points with the same timestamp, that of the file which is read first counts. */
  private static Map<SeriesKey, NavigableMap<Long, Point>> pointsOf(
      BackedUpRegion region, List<SeriesInfo> series, Function<String, TimeRange> times)
      throws IOException {
    var points = new SelectedPoints(region.image(), series, times);
    Map<SeriesKey, NavigableMap<Long, Point>> all = new HashMap<>();
    for (SealedFile file : series.isEmpty() ? List.<SealedFile>of() : points.files()) {
      region.consume(
          file,
          source -> {
            var content = new DescendingPoints(source, key -> points.omitted(file, key));
            for (SeriesInfo one : series) {
              Map<Long, Point> own = all.computeIfAbsent(one.key(), first -> new TreeMap<>());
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
    return all;
  }

  /** Returns the states of the restored series of a region, which include their gap series. */
  List<BackedUpState> statesOf(
      BackedUpRegion region, List<SeriesInfo> series, Function<String, TimeRange> shown)
      throws IOException {
    List<BackedUpState> states = new ArrayList<>();
    List<Wanted> wanted = new ArrayList<>();
    GapSchema schema =
        key -> Optional.ofNullable(sources.get(key)).or(() -> region.image().series(key));
    var points = new SelectedPoints(region.image(), series, shown);
    var senders = new BackedUpHorizons(region, points, series, precision);
    for (SeriesInfo one : series) {
      Boundary sequence = sequences.get(one.key().path());
      if (sequence != null) {
        states.add(
            new BackedUpState(
                mapped(one),
                one.spec().type(),
                backupTime,
                null,
                null,
                List.of(sequence),
                TimeSet.EMPTY));
      } else if (GapSchema.isOnline(one)) {
        wanted.add(wanted(one, null, backupTime, Map.of()));
      } else if (schema.holdsValues(one)) {
        SeriesKey qualities = schema.qualitiesOf(one.key()).map(SeriesInfo::key).orElse(null);
        SeriesHorizon delivered = senders.of(one.key());
        for (SeriesInfo source : schema.gapSeriesOf(one.key()).toList()) {
          delivered = delivered.withEnds(removedOutages.getOrDefault(source.key(), Map.of()));
        }
        long horizon = Math.min(delivered.last(), horizonOf(schema, one));
        wanted.add(wanted(one, qualities, horizon, delivered.ends()));
      }
    }
    search(region, points, wanted.stream().flatMap(Wanted::searches).toList());
    for (Wanted one : wanted) {
      states.add(
          new BackedUpState(
              mapped(one.series()),
              one.series().spec().type(),
              one.horizon(),
              ended(one, one.start()),
              ended(one, one.end()),
              lastsOf(one),
              one.incomplete()));
    }
    return states;
  }

  private Wanted wanted(
      SeriesInfo series, SeriesKey qualities, long horizon, Map<Long, Long> ends) {
    LongFunction<BoundarySearch> at = time -> new BoundarySearch(series.key(), qualities, time);
    boolean hasStart = times.first() != Long.MIN_VALUE && times.first() <= horizon;
    boolean passesHorizon = horizon < times.last() && !GapSchema.isOnline(series);
    Stream<Long> lasts =
        Stream.concat(
            ends.values().stream().filter(end -> end <= horizon),
            Stream.of(horizon).filter(any -> passesHorizon));
    TimeRange late = passesHorizon ? TimeRange.after(horizon) : TimeRange.NONE;
    TimeSet incomplete =
        SeriesHorizon.unheld(ends)
            .union(TimeSet.of(late))
            .intersect(times.intersect(new TimeRange(Long.MIN_VALUE, backupTime)));
    return new Wanted(
        series,
        horizon,
        ends,
        hasStart ? at.apply(times.first()) : null,
        times.last() == Long.MAX_VALUE ? null : at.apply(times.last() + 1),
        lasts.filter(times::contains).distinct().map(last -> at.apply(last + 1)).toList(),
        incomplete);
  }

  private Boundary ended(Wanted wanted, BoundarySearch search) {
    return search == null ? null : result(wanted.series(), search).endedAt(wanted.ends());
  }

  private List<Boundary> lastsOf(Wanted wanted) {
    List<Boundary> lasts = new ArrayList<>();
    for (BoundarySearch search : wanted.lasts()) {
      Boundary state = result(wanted.series(), search);
      // The value of a new sender outlasts the end of the former one.
      if (state.time() > wanted.horizon() || !state.endedAt(wanted.ends()).holds()) {
        lasts.add(state);
      }
    }
    return lasts;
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

  private long horizonOf(GapSchema schema, SeriesInfo series) {
    return schema
        .above(series.key(), Quality.SEQUENCE)
        .findFirst()
        .map(sequence -> sequences.get(sequence.key().path()))
        .map(Boundary::value)
        .map(last -> Math.min(backupTime, last.time()))
        .orElse(backupTime);
  }

  private SeriesKey mapped(SeriesInfo series) {
    return new SeriesKey(prefix.map(series.device()), series.spec().measurement());
  }

  private Boundary result(SeriesInfo series, BoundarySearch search) {
    Boundary state = search.result();
    for (String path : Quality.sharedBy(series.device(), series.spec().measurement()).toList()) {
      Map.Entry<Long, Point> bad =
          badQualities.getOrDefault(path, Collections.emptyNavigableMap()).lowerEntry(state.time());
      state = bad == null ? state : state.endedBy(bad.getValue());
    }
    return state;
  }
}
