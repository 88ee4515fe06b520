package io.sluice.datanode.range;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.time.WallClock;
import io.sluice.common.value.Quality;
import io.sluice.common.value.QualityMarks;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.query.plan.StoredBoundaries;
import io.sluice.datanode.query.plan.StoredBoundaries.State;
import io.sluice.datanode.restore.RestoredStates;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.point.BackedUpState;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.Boundary.Write;
import io.sluice.storage.point.BoundaryRules;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.GapSchema;
import io.sluice.storage.point.SeriesKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps the held values around a restored range. It secures the state after the range before any
 * point is added. At the end, it begins the state of the backup at the start of the range, and
 * after each mark that a deletion or another restore has left within it. Used once.
 */
public final class RangeRestore implements RestoredStates {
  private final ClusterRegions regions;
  private final TimeRange times;
  private final long now;
  private final List<Side> starts = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();
  private final Map<Found, Point> lastSequences = new HashMap<>();

  /** The times at which the backup may lack points of a series. */
  private final Map<Found, TimeSet> incomplete = new LinkedHashMap<>();

  /** The state of a series in the backup. */
  private record Side(Found series, Boundary backup) {}

  /** Finds the state of the backup after a mark in the restored files. */
  private record Mark(Found series, BoundarySearch search, Map<Long, Long> ends) {}

  /** Prepares a restore in regions that hide nothing. */
  public RangeRestore(ClusterRegions regions, TimeRange times, WallClock clock) {
    this.regions = regions;
    this.times = times;
    this.now = regions.precision().timestamp(clock.now());
  }

  @Override
  public void prepare(List<BackedUpState> states) throws StatusException {
    for (List<BackedUpState> part : BoundaryPoints.parts(states)) {
      Map<SeriesKey, BackedUpState> byKey =
          part.stream().collect(Collectors.toMap(BackedUpState::series, Function.identity()));
      List<PathPattern> paths =
          part.stream().map(one -> PathPattern.parse(one.series().path())).toList();
      prepare(
          SelectedSeries.matching(regions, paths).stream()
              .filter(one -> byKey.containsKey(one.key()))
              // The restore of any point of the others fails.
              .filter(one -> ExactConversion.convertible(byKey.get(one.key()).type(), one.type()))
              .toList(),
          byKey);
    }
  }

  private void prepare(List<Found> series, Map<SeriesKey, BackedUpState> states)
      throws StatusException {
    var stored = new StoredBoundaries(regions, series);
    List<Side> ends = new ArrayList<>();
    List<Side> horizons = new ArrayList<>();
    for (Found one : series) {
      BackedUpState state = states.get(one.key());
      if (one.key().measurement().equals(Quality.SEQUENCE)) {
        lastSequences.put(one, state.lasts().get(0).value());
        continue;
      }
      findMarks(stored, one, state);
      if (!state.incomplete().isEmpty()) {
        incomplete.put(one, state.incomplete());
      }
      add(starts, one, state.start());
      add(ends, one, times.last() < now ? state.end() : null);
      state.lasts().forEach(last -> add(horizons, one, last));
    }
    apply(ends, RangeRestore::afterRange);
    apply(horizons, (running, backup) -> BoundaryRules.endRestored(running.boundary(), backup));
  }

  private static void add(List<Side> sides, Found series, Boundary backup) {
    if (backup != null) {
      sides.add(new Side(series, backup));
    }
  }

  private static List<Write> afterRange(State running, Boundary backup) {
    return isOnline(running.series())
        ? BoundaryRules.afterRestoredOnline(running.boundary(), backup)
        : BoundaryRules.afterRestored(running.boundary(), backup, running.offline());
  }

  private void findMarks(StoredBoundaries stored, Found series, BackedUpState state)
      throws StatusException {
    TimeRange known = times.intersect(new TimeRange(Long.MIN_VALUE, state.horizon()));
    SeriesKey qualities = GapSchema.qualityKey(series.key());
    boolean online = isOnline(series);
    for (Point mark :
        stored.qualities(
            series,
            known,
            point ->
                online
                    ? QualityMarks.isRepeated(point.number())
                    : QualityMarks.isLast(point.number()) && point.time() < known.last())) {
      var search = new BoundarySearch(series.key(), qualities, mark.time() + (online ? 0 : 1));
      if (state.start() != null) {
        search.read(state.start());
      }
      marks.add(new Mark(series, search, state.ends()));
    }
  }

  @Override
  public void read(BoundarySearch.Points<IOException> file, TimeRange fileTimes)
      throws IOException, StatusException {
    for (Mark mark : marks) {
      if (mark.search().wanted().overlaps(fileTimes)) {
        mark.search().read(file);
      }
    }
    List<Found> affected =
        incomplete.keySet().stream()
            .filter(one -> !incomplete.get(one).intersect(fileTimes).isEmpty())
            .toList();
    for (List<Found> part : BoundaryPoints.parts(affected)) {
      var stored = new StoredBoundaries(regions, part);
      for (Found one : part) {
        endAddedPoints(stored, one, file);
      }
    }
  }

  /**
   * Marks the points of a file after which the backup may lack others. A point that the series has
   * already keeps its meaning. The marks come first, so that a repeated restore misses none.
   */
  private void endAddedPoints(
      StoredBoundaries stored, Found series, BoundarySearch.Points<IOException> file)
      throws IOException, StatusException {
    NavigableMap<Long, Double> qualities = new TreeMap<>();
    TimeSet wanted = incomplete.get(series);
    file.descend(
        series.key(),
        wanted.span(),
        point -> {
          if (wanted.contains(point.time())) {
            qualities.put(point.time(), (double) Quality.GOOD);
          }
          return true;
        });
    if (qualities.isEmpty()) {
      return;
    }
    var span = new TimeRange(qualities.firstKey(), qualities.lastKey());
    stored.descend(
        series,
        span,
        present -> {
          qualities.remove(present.time());
          return true;
        });
    Predicate<Point> keepQuality =
        quality -> {
          if (quality.value() instanceof Number) {
            qualities.replace(quality.time(), quality.number());
          }
          return true;
        };
    file.descend(GapSchema.qualityKey(series.key()), span, keepQuality);
    for (Found present : stored.qualitiesOf(series).stream().toList()) {
      stored.descend(present, span, keepQuality);
    }
    var points = new BoundaryPoints();
    for (Map.Entry<Long, Double> quality : qualities.entrySet()) {
      if (!Quality.isUnknown(quality.getValue())) {
        int mark = QualityMarks.add(quality.getValue(), QualityMarks.LAST);
        points.add(
            stored, series, List.of(new Write(/* isQuality= */ true, quality.getKey(), mark)));
      }
    }
    points.write();
  }

  @Override
  public void finish() throws StatusException {
    List<Side> sides = new ArrayList<>(starts);
    marks.forEach(
        mark -> sides.add(new Side(mark.series(), mark.search().result().endedAt(mark.ends()))));
    Map<Boolean, List<Side>> byKind =
        sides.stream().collect(Collectors.partitioningBy(side -> isOnline(side.series())));
    apply(
        byKind.get(true),
        (running, backup) -> BoundaryRules.resumeRestoredOnline(running.boundary(), backup));
    apply(
        byKind.get(false),
        (running, backup) ->
            BoundaryRules.resumeRestored(running.boundary(), backup, running.offline()));
    completeSequences();
  }

  /** A part of a {@code @sequence} would claim that the later time of its source is unknown. */
  private void completeSequences() throws StatusException {
    List<Found> series = List.copyOf(lastSequences.keySet());
    var stored = new StoredBoundaries(regions, series);
    Map<SeriesKey, Point> present = StoredBoundaries.lastPoints(regions, series, TimeRange.ALL);
    var points = new BoundaryPoints();
    for (Found one : series) {
      Point last = lastSequences.get(one);
      Point here = present.get(one.key());
      if (last != null
          && here != null
          && times.contains(here.time())
          && here.time() < last.time()) {
        points.add(
            stored, one, List.of(new Write(/* isQuality= */ false, last.time(), last.value())));
      }
    }
    points.write();
  }

  /** Compares the sides with the running series, in ascending order of time. */
  private void apply(List<Side> sides, BiFunction<State, Boundary, List<Write>> rule)
      throws StatusException {
    Map<Long, List<Side>> byTime =
        sides.stream()
            .collect(
                Collectors.groupingBy(
                    side -> side.backup().time(), TreeMap::new, Collectors.toList()));
    for (Map.Entry<Long, List<Side>> atTime : byTime.entrySet()) {
      for (List<Side> part : BoundaryPoints.parts(atTime.getValue())) {
        List<Found> series = part.stream().map(Side::series).toList();
        var stored = new StoredBoundaries(regions, series);
        List<State> running = stored.at(atTime.getKey(), series);
        var points = new BoundaryPoints();
        for (int i = 0; i < part.size(); i++) {
          points.add(stored, series.get(i), rule.apply(running.get(i), converted(part.get(i))));
        }
        points.write();
      }
    }
  }

  private static Boundary converted(Side side) {
    Boundary backup = side.backup();
    return new Boundary(
        backup.time(),
        converted(side.series(), backup.value()),
        backup.ending(),
        backup.quality(),
        converted(side.series(), backup.valueAt()),
        backup.qualityAt());
  }

  /** A value that the series cannot represent stays as it is, so that it can be compared. */
  private static Point converted(Found series, Point point) {
    return point == null
        ? null
        : new Point(
            point.time(),
            Objects.requireNonNullElse(
                BoundaryPoints.converted(series.type(), point.value()), point.value()));
  }

  private static boolean isOnline(Found series) {
    return series.key().measurement().equals(Quality.ONLINE);
  }
}
