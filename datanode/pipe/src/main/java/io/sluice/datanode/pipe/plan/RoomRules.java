package io.sluice.datanode.pipe.plan;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.OmittedSeries;
import io.sluice.storage.region.image.Quarantine;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SchemaGrowth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides which series of a region wait for room at a pipe's receiver, and which are released (ADR
 * 110). Performs no I/O.
 *
 * <p>A <em>waiting</em> series is quarantined like one with a conflict, but the pipe releases it
 * itself. Two invariants hold:
 *
 * <ul>
 *   <li>No point is lost. A series is omitted only after the region's log says so, the region keeps
 *       its files from then on, and its release sends all of its points.
 *   <li>A series that the receiver has does not begin to wait, because {@link KnownSeries} includes
 *       all of them.
 * </ul>
 *
 * <p>Neither depends on the estimates being right. If the filter includes a new series by mistake,
 * or if a released series does not fit, the receiver rejects a changeset again, with a new filter.
 */
public final class RoomRules {
  /** Limits the size of one log entry, apart from the qualities that a release adds. */
  public static final int ENTRY_SERIES_MAX = 20_000;

  /** Series that record the gaps of others go first, so that no value arrives without them. */
  private static final Comparator<QuarantinedSeries> RELEASE_ORDER =
      Comparator.comparingLong(QuarantinedSeries::sinceIndex)
          .thenComparing(one -> !Quality.isOfSource(one.key().measurement()))
          .thenComparing(QuarantinedSeries::key);

  private final RegionImage image;
  private final long pipeNumber;
  private final PathPrefix prefix;
  private final PointFilter selected;
  private final OmittedSeries omitted;

  public RoomRules(RegionImage image, String database, long pipeNumber, PipeScope scope) {
    this.image = image;
    this.pipeNumber = pipeNumber;
    this.prefix = scope.prefix();
    this.selected = PointFilter.of(scope.selection(), database);
    this.omitted = image.quarantine().of(pipeNumber);
  }

  /** Returns the first index from which series are omitted if the receiver is at this position. */
  public long sinceIndex(long position) {
    // The files of unfinished gaps lose these series too, and must stay until their release.
    return image.deferralsOf(pipeNumber).completeTo(position) + 1;
  }

  /**
   * Returns whether a rejection concerns the series of a file: whether the pipe has yet to send it,
   * or to read it for a backfill or a resend. The receiver's own points do not count.
   */
  public boolean isUnsent(SealedFile file, long sinceIndex, UUID receiver) {
    Quarantine steps = image.quarantine();
    return !file.route().passes(receiver)
        && (file.end() >= sinceIndex
            || steps.selectionSteps(pipeNumber).stream().anyMatch(one -> one.index() >= sinceIndex)
            || steps.resends(pipeNumber).stream().anyMatch(one -> one.index() >= sinceIndex));
  }

  /** Returns the released series that a receiver has yet to get. */
  public Stream<SeriesKey> releasedFrom(long sinceIndex) {
    return omitted.all().filter(one -> one.rejoinIndex() >= sinceIndex).map(QuarantinedSeries::key);
  }

  /** Returns all series of the schema. */
  public Stream<SeriesKey> all() {
    return image.schema().values().stream().flatMap(RoomRules::keys);
  }

  /** Returns whether a series with unsent points must begin to wait after a rejection. */
  public boolean mustWait(SeriesKey key, KnownSeries known, long sinceIndex) {
    return !isHeldFrom(key, sinceIndex) && isLacking(key, known);
  }

  /**
   * Returns the series that were created since an earlier schema and must wait too. Sending them
   * would only cost another rejection and another handshake.
   */
  public Stream<SeriesKey> createdSince(
      PersistentMap<String, DeviceSchema> before, KnownSeries known, UUID receiver) {
    return image.schema().since(before).set().values().stream()
        .filter(device -> !device.onlyFrom(receiver))
        .flatMap(RoomRules::keys)
        .filter(key -> !exists(before, key) && omitted.find(key).isEmpty() && isLacking(key, known))
        .filter(key -> !isQualityOfASentSeries(key, before));
  }

  /** The filter lacks the series that the receiver has got since the rejection. */
  private boolean isQualityOfASentSeries(
      SeriesKey key, PersistentMap<String, DeviceSchema> before) {
    SeriesKey subject = subjectOf(key);
    return exists(before, subject) && selected.includes(subject) && !omitted.holds(subject);
  }

  /**
   * Returns the waiting series to release: the oldest that fit with their qualities, and those that
   * need no room because they have no points to send.
   *
   * @param position what the receiver had applied before it measured the room
   * @param deletions whether the pipe has SyncDelOp
   */
  public List<SeriesKey> admitted(SeriesRoom room, long position, boolean deletions) {
    long deletedUpTo = image.deletedUpTo(pipeNumber, deletions);
    Set<SeriesKey> admitted = new LinkedHashSet<>();
    waiting()
        .filter(one -> !isWanted(one, deletedUpTo))
        .map(QuarantinedSeries::key)
        .limit(ENTRY_SERIES_MAX)
        .forEach(admitted::add);
    // The room does not account for released series that are on their way.
    if (room.series() == 0 || omitted.hasReleaseAfter(sinceIndex(position) - 1)) {
      return List.copyOf(admitted);
    }

    Map<String, Boolean> deviceExists = new HashMap<>();
    SeriesRoom left = room;
    for (SeriesKey key : oldestThatFit(room, deletedUpTo)) {
      SeriesRoom needed = roomFor(key, deviceExists);
      if (left.holds(needed) && admitted.add(key)) {
        left = left.less(needed);
        deviceExists.put(key.device(), true);
        var qualities = new SeriesKey(key.device(), Quality.measurementOf(key.measurement()));
        if (omitted.find(qualities).filter(QuarantinedSeries::waits).isPresent()) {
          admitted.add(qualities);
          left = left.less(new SeriesRoom(0, 0, roomFor(qualities, deviceExists).bytes()));
        }
      }
    }
    return List.copyOf(admitted);
  }

  /** Returns, in the order of their release, some of the series that would fit on their own. */
  private List<SeriesKey> oldestThatFit(SeriesRoom room, long deletedUpTo) {
    NavigableSet<QuarantinedSeries> oldest = new TreeSet<>(RELEASE_ORDER);
    Map<String, Boolean> deviceExists = new HashMap<>();
    waiting()
        .filter(one -> isWanted(one, deletedUpTo) && room.holds(roomFor(one.key(), deviceExists)))
        .forEach(
            one -> {
              oldest.add(one);
              if (oldest.size() > ENTRY_SERIES_MAX) {
                oldest.pollLast();
              }
            });
    return oldest.stream().map(QuarantinedSeries::key).toList();
  }

  private SeriesRoom roomFor(SeriesKey key, Map<String, Boolean> deviceExists) {
    return SchemaGrowth.ofSeries(
        new SeriesKey(prefix.map(key.device()), key.measurement()),
        !deviceExists.computeIfAbsent(key.device(), this::isSent));
  }

  private Stream<QuarantinedSeries> waiting() {
    return omitted.held().filter(QuarantinedSeries::waits);
  }

  private boolean isWanted(QuarantinedSeries series, long deletedUpTo) {
    SeriesKey key = series.key();
    return selected.includes(key)
        && (exists(image.schema(), key)
            || Omissions.deletionsUpTo(image, key, Long.MAX_VALUE).stream()
                .anyMatch(one -> one.series() && one.atIndex() > series.deletedUpTo(deletedUpTo)));
  }

  /** Returns whether the pipe sends any series of a device, so that the receiver has the device. */
  private boolean isSent(String device) {
    return Stream.ofNullable(image.schema().get(device))
        .flatMap(RoomRules::keys)
        .anyMatch(key -> selected.includes(key) && !omitted.holds(key));
  }

  private boolean isHeldFrom(SeriesKey key, long sinceIndex) {
    return omitted
        .find(key)
        .filter(one -> one.held() && one.sinceIndex() <= sinceIndex)
        .isPresent();
  }

  /** A receiver always has room for the qualities of a series that it has. */
  private boolean isLacking(SeriesKey key, KnownSeries known) {
    SeriesKey subject = subjectOf(key);
    return selected.includes(key)
        && !known.mayInclude(prefix.map(key.path()))
        && (subject.equals(key) || !known.mayInclude(prefix.map(subject.path())));
  }

  /** Returns the series whose qualities a series has, or else the series itself. */
  private static SeriesKey subjectOf(SeriesKey key) {
    String subject = Quality.subjectOf(key.measurement());
    return subject.isEmpty() || Quality.isReserved(subject)
        ? key
        : new SeriesKey(key.device(), subject);
  }

  private static boolean exists(Map<String, DeviceSchema> schema, SeriesKey key) {
    DeviceSchema device = schema.get(key.device());
    return device != null && device.spec(key.measurement()) != null;
  }

  private static Stream<SeriesKey> keys(DeviceSchema device) {
    return device.specs().keySet().stream().map(name -> new SeriesKey(device.device(), name));
  }
}
