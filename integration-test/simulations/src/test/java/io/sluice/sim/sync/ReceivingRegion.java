package io.sluice.sim.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.sim.disk.SimFile;
import io.sluice.sim.sync.Point.Place;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.EntryRules.Decision;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.repeat.RepeatRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * A receiver's region: the production image under the production rules, and loaded files. Log
 * entries are durable; a loaded file is only as durable as the staging code made it.
 */
final class ReceivingRegion {
  /** How the region recognizes changesets it already applied. */
  enum Scheme {
    /** The product's scheme: record and checkpoint, updated by compare-and-set. */
    RECORD,
    /**
     * Scheme A of the model: a single watermark; changesets at or below it are skipped. Known to
     * lose points.
     */
    WATERMARK
  }

  /** A loaded file, or streamed rows, which are in the log and have no {@code file}. */
  private record Loaded(long index, Route route, SimFile file, byte[] as) {
    byte[] content() {
      return file == null ? as : file.bytes();
    }
  }

  final UUID id;
  private final Scheme scheme;
  private final List<Loaded> files = new ArrayList<>();
  private RegionImage image = RegionImage.EMPTY;

  /** A client corrects every point as soon as it arrives: these are the values that it replaced. */
  final Set<Long> corrected = new HashSet<>();

  /** The values that arrived again, and so undid a correction. */
  final Set<Long> undone = new TreeSet<>();

  /** The places that a client has edited, with the sender's value that it saw there. */
  private final Map<Place, Long> edits = new TreeMap<>();

  /** The values that have replaced an edit of themselves. */
  final Set<Long> repeatedOverEdit = new TreeSet<>();

  /** The values that have replaced an edit of a later value. */
  final Set<Long> olderOverEdit = new TreeSet<>();

  /** The edited values that the sender has deleted too. Restoring the sender brings them back. */
  final Set<Long> deletedAtBothEnds = new TreeSet<>();

  private long index;

  /** The age in {@link SyncTruth} when the checkpoint was last written. */
  long checkpointAge;

  /** The start position of the session that owns the checkpoint. */
  long checkpointBegan;

  /** The latest proposal that was applied. */
  long newestApplied;

  ReceivingRegion(UUID id, Scheme scheme) {
    this.id = id;
    this.scheme = scheme;
  }

  ReceivingRegion copy() {
    ReceivingRegion copy = new ReceivingRegion(id, scheme);
    copy.files.addAll(files);
    copy.image = image;
    copy.edits.putAll(edits);
    copy.index = index;
    copy.checkpointAge = checkpointAge;
    copy.checkpointBegan = checkpointBegan;
    return copy;
  }

  RegionImage image() {
    return image;
  }

  /** Creates a series, as a client of the receiver, whose type conflicts with the sender's. */
  void makeContrary(int series) {
    apply(new LogEntry.CreateSeries(List.of(Point.contrary(series)), true), null);
  }

  /**
   * Deletes the conflicting series again.
   *
   * @return whether it existed
   */
  boolean repair(int series) {
    DeviceSchema device = image.schema().get(Point.device(series));
    SeriesSpec spec = device == null ? null : device.spec(Point.key(series).measurement());
    if (spec == null || spec.type() == Point.info(series).spec().type()) {
      return false;
    }
    PathPattern path = PathPattern.parse(Point.key(series).path());
    apply(new LogEntry.DeleteSeries(List.of(path)), null);
    return true;
  }

  /**
   * @param file the file of a LoadFile entry, as a hard link; null for other entries
   */
  ApplyResult apply(LogEntry entry, SimFile file) {
    if (entry instanceof LogEntry.Received received) {
      return receive((LogEntry.LoadChangeset) received.entry(), received.overlap(), file);
    }
    index++;
    Decision decision = decide(entry);
    boolean deletes = entry instanceof LogEntry.LoadDeletion && !edits.isEmpty();
    Set<Place> corrections = new TreeSet<>(deletes ? visible(Route::isHere).keySet() : Set.of());
    image = image.replay(decision.changes());
    if (deletes) {
      // A replicated deletion of a whole series also removes its corrections.
      corrections.removeAll(visible(Route::isHere).keySet());
      edits.keySet().removeAll(corrections);
      noteDeletedEdits(((LogEntry.LoadDeletion) entry).deletion());
    }
    if (entry instanceof LogEntry.LoadFile load && !decision.changes().isEmpty()) {
      add(new Loaded(index, load.route(), file, file.bytes()));
    } else if (entry instanceof LogEntry.LoadRows load && !decision.changes().isEmpty()) {
      add(
          new Loaded(
              index,
              load.route(),
              null,
              Point.bytes(load.columns().stream().map(Point::of).toList())));
    }
    return decision.result();
  }

  private void noteDeletedEdits(Deletion deletion) {
    Map<Place, Long> visible = visible(route -> true);
    edits.forEach(
        (place, value) -> {
          if (!visible.containsKey(place)
              && deletion.range().contains(place.time())
              && deletion.devices().stream()
                  .anyMatch(one -> one.device().equals(place.key().device()))) {
            deletedAtBothEnds.add(value);
          }
        });
  }

  private void add(Loaded loaded) {
    files.add(loaded);
    for (Point point : Point.read(loaded.as())) {
      Long edited = edits.remove(point.place());
      if (edited != null && point.value() <= edited) {
        (point.value() == edited ? repeatedOverEdit : olderOverEdit).add(point.value());
      }
      if (!corrected.add(point.value())) {
        undone.add(point.value());
      }
    }
  }

  private Decision decide(LogEntry entry) {
    return EntryRules.decide(
        image, index, scheme == Scheme.RECORD ? entry : whateverIsThere(entry));
  }

  private LogEntry whateverIsThere(LogEntry entry) {
    if (entry instanceof LogEntry.LoadFile load) {
      AppliedPosition now = record(load.source());
      return new LogEntry.LoadFile(
          load.source(),
          now,
          later(now, load.set()),
          load.stagedName(),
          load.lengthBytes(),
          load.crc32c(),
          load.series(),
          load.range());
    } else if (entry instanceof LogEntry.LoadDeletion load) {
      AppliedPosition now = record(load.source());
      return new LogEntry.LoadDeletion(load.source(), now, later(now, load.set()), load.deletion());
    }
    return entry;
  }

  /** The new position; the old one if the change is at or below the watermark and so skipped. */
  private static AppliedPosition later(AppliedPosition now, AppliedPosition set) {
    return now != null && now.pipeNumber() == set.pipeNumber() && now.index() >= set.index()
        ? now
        : set;
  }

  /** Null for none. */
  AppliedPosition record(Source source) {
    return image.appliedPositions().get(source);
  }

  Map<Place, Long> visible() {
    Map<Place, Long> visible = visible(route -> true);
    visible.entrySet().removeIf(point -> point.getValue() < 0);
    return visible;
  }

  /** Whether a client's edit stands, or a replicated deletion has uncovered it. */
  boolean isEdited(Place place) {
    return edits.containsKey(place) || visible(route -> true).getOrDefault(place, 0L) < 0;
  }

  private Map<Place, Long> visible(Predicate<Route> routes) {
    Map<Place, Long> visible = new TreeMap<>();
    for (Loaded loaded : files) {
      for (Point point : Point.read(loaded.content())) {
        if (routes.test(loaded.route()) && !hidden(point.place(), loaded)) {
          visible.put(point.place(), point.value());
        }
      }
    }
    return visible;
  }

  private boolean hidden(Place place, Loaded file) {
    List<Hidden> all = image.hidden().get(place.key());
    return all != null
        && all.stream()
            .anyMatch(
                one -> one.hides(file.index(), file.route()) && one.range().contains(place.time()));
  }

  /** Whether all loaded files would survive a crash. */
  boolean durable() {
    return files.stream().allMatch(loaded -> loaded.file() == null || loaded.file().durable());
  }

  /** Whether all loaded files are unchanged. */
  boolean intact() {
    return files.stream().allMatch(one -> Arrays.equals(one.content(), one.as()));
  }

  /** Overwrites or deletes a point of the sender, and returns whether there is one. */
  boolean edit(Place place, boolean deletes) {
    Long seen = visible().get(place);
    if (seen == null) {
      return false;
    }
    if (deletes) {
      apply(
          new LogEntry.DeleteData(
              List.of(PathPattern.parse(place.key().path())),
              new TimeRange(place.time(), place.time())),
          null);
    } else {
      files.add(
          new Loaded(++index, Route.HERE, null, Point.bytes(List.of(new Point(place, -index)))));
    }
    edits.put(place, seen);
    return true;
  }

  /** Does what a leader does with a pipe's changeset, under the production rules. */
  private ApplyResult receive(LogEntry.LoadChangeset load, Overlap overlap, SimFile file) {
    if (scheme == Scheme.WATERMARK || EntryRules.unlessExpected(image, index, load).isPresent()) {
      return apply(load, file);
    }
    RepeatRules.tracking(image, load.source(), overlap).ifPresent(track -> apply(track, null));
    var rules = new RepeatRules(image, load, overlap);
    if (overlap.repeats() && load instanceof LogEntry.LoadDeletion deletion) {
      for (Deletion part : rules.unapplied(deletion.deletion(), image.hidden())) {
        apply(
            new LogEntry.LoadDeletion(
                load.source(), load.via(), load.expect(), load.set(), part, true),
            null);
      }
      return apply(
          new LogEntry.LoadDeletion(load.source(), load.expect(), load.set(), Deletion.NONE), null);
    }
    if (!overlap.repeats() || !rules.mayHavePoints()) {
      return apply(load, file);
    }
    Map<Place, Long> visible = visible(route -> true);
    Map<Place, Long> own = visible(route -> !route.isHere());
    List<Point> sent =
        load instanceof LogEntry.LoadRows rows
            ? rows.columns().stream().map(Point::of).toList()
            : Point.read(file.bytes());
    List<SeriesPoints> rest =
        sent.stream()
            .filter(
                point ->
                    rules
                            .of(point.place().key(), deletions(point.place()))
                            .verdict(
                                point.place().time(),
                                point.value(),
                                new RepeatRules.Values(
                                    visible.get(point.place()), own.get(point.place())),
                                stored(point.place()))
                        == RepeatRules.Verdict.APPLY)
            .map(Point::column)
            .toList();
    return apply(
        new LogEntry.LoadRows(load.source(), load.via(), load.expect(), load.set(), rest), null);
  }

  private List<Hidden> deletions(Place place) {
    return Objects.requireNonNullElse(image.hidden().get(place.key()), List.of());
  }

  private RepeatRules.Values stored(Place place) {
    var newest = new RepeatRules.Values(null, null);
    for (Loaded loaded : files) {
      for (Point point : Point.read(loaded.content())) {
        if (point.place().equals(place)) {
          newest =
              new RepeatRules.Values(
                  point.value(), loaded.route().isHere() ? newest.own() : point.value());
        }
      }
    }
    return newest;
  }
}
