package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.Feature;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.compact.CompactionPlan;
import io.sluice.storage.region.compact.DeletionPlan;
import io.sluice.storage.region.compact.DeviceExpiry;
import io.sluice.storage.region.compact.DeviceExpiryPlan;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.compact.UnsentDropPlan;
import io.sluice.storage.region.core.FileLayout;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.repeat.RemovalSurvey;
import io.sluice.storage.repeat.UnsettledCopies;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.DeletedShare;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the next merge or removal that the leader of a region writes to its log. */
final class OrderPlanner {
  private static final Logger LOG = LoggerFactory.getLogger(OrderPlanner.class);
  private static final TsFileCutter INDEXES = new ChunkCutter(SealOptions.DEFAULT);

  private final UUID id;
  private final Compaction.Tools tools;
  private final DeviceExpiryPlan expiredDevices = new DeviceExpiryPlan(OrderPlanner::devicesOf);

  private final DeletionPlan deletedPoints = new DeletionPlan(OrderPlanner::deletedShare);
  private final PlanningPause pause = new PlanningPause();

  /** The unsettled files in which an edit has replaced points. They are not rewritten. */
  private final Set<SealedFile> edited = new HashSet<>();

  /** The order that was planned last; null once it has been amended. */
  private Surveyed surveyed;

  private record Surveyed(LogEntry.FileOrder order, long lastDeletion) {}

  OrderPlanner(UUID id, Compaction.Tools tools) {
    this.id = id;
    this.tools = tools;
  }

  /**
   * Returns whether {@link #next} may have an order. It reads no file, so idle regions cost little.
   */
  boolean mayHaveOrder(RegionStore store) {
    if (floors().hasExcess(id) || floors().isFreeing(id)) {
      return true;
    }
    if (pause.lasts(() -> inputs(store), tools.clock().nowMs())) {
      return false;
    }
    RegionImage durable = store.durable();
    return CompactionPlan.possible(durable)
        || DeletionPlan.possible(store.image())
        || expiry(store).filter(expiry -> mayExpire(durable, expiry)).isPresent();
  }

  private PlanningPause.Inputs inputs(RegionStore store) {
    RegionImage durable = store.durable();
    return new PlanningPause.Inputs(
        durable.index(),
        store.image().lastDeletion(),
        floors().of(id),
        expiry(store).map(DeviceExpiry::ttl),
        durable.files());
  }

  private boolean mayExpire(RegionImage durable, DeviceExpiry expiry) {
    if (durable.files().isEmpty()) {
      return false;
    }
    long beforeMs = expiry.firstTime(durable);
    return durable.files().stream().anyMatch(file -> file.times().first() < beforeMs)
        || (!expiry.ttl().uniform() && expiredDevices.mayHaveOrder(durable.files(), expiry));
  }

  /** The TTL under the name of a dropped database belongs to another database. */
  private Optional<DeviceExpiry> expiry(RegionStore store) {
    return store.durable().dropped()
        ? Optional.empty()
        : tools
            .expiry()
            .get()
            .of(store.identity().database())
            .map(one -> one.keepingGaps(store.image()));
  }

  /**
   * Returns the entries to log next: an order, and before it what the region must remember of the
   * points that it removes.
   *
   * @param settledIndex a loaded file above it may still be asked for by another replica
   */
  List<LogEntry> next(RegionStore store, long settledIndex) throws IOException {
    List<FreedRanges.Pipe> pipes = floors().pipesOf(id);
    PlanningPause.Inputs inputs = inputs(store);
    if (!edited.isEmpty()) {
      edited.retainAll(store.durable().files());
      edited.removeIf(UnsettledCopies.unsettled(store.image()).negate());
    }
    Optional<LogEntry.FileOrder> order = nextOrder(store, settledIndex);
    if (order.isEmpty() && !deletedPoints.isSurveying()) {
      pause.begin(inputs, tools.clock().nowMs());
    }
    if (order.isEmpty() || !tools.features().get().supports(Feature.REMOVAL_RECORDS)) {
      return List.copyOf(order.stream().toList());
    }
    surveyed = new Surveyed(order.get(), store.image().lastDeletion());
    Optional<LogEntry> removals =
        RemovalSurvey.before(order.get(), store, pipes, this::isUnreadable);
    Optional<LogEntry> outages =
        order
            .filter(any -> tools.features().get().supports(Feature.SOURCE_HORIZONS))
            .flatMap(one -> RemovalSurvey.outagesOf(one, store));
    // A pipe may have been created, altered or settled further while the survey was reading.
    return !removesUnsettledCopies(store, order.get())
            && selectionsOf(pipes).equals(selectionsOf(floors().pipesOf(id)))
            && !mergesBorder(order.get())
        ? Stream.of(removals, outages, order).<LogEntry>flatMap(Optional::stream).toList()
        : List.of();
  }

  /** Remembers the files that later plans must avoid. A deletion during the search repeats it. */
  private boolean removesUnsettledCopies(RegionStore store, LogEntry.FileOrder order) {
    RegionImage image = store.image().withFiles(store.durable().files());
    Set<SealedFile> found = UnsettledCopies.removedBy(image, order);
    edited.addAll(found);
    return !found.isEmpty()
        || (image.lastDeletion() != store.image().lastDeletion()
            && image.files().stream()
                .filter(file -> order.covers(file.end()))
                .anyMatch(UnsettledCopies.unsettled(image)));
  }

  private boolean mergesBorder(LogEntry.FileOrder order) {
    return order instanceof LogEntry.Compact
        && floors().of(id).stream()
            .flatMap(List::stream)
            .flatMap(floor -> floor.unmerged().stream())
            .anyMatch(order::covers);
  }

  /**
   * Returns what to log before the last order is executed. It also applies the deletions that were
   * logged during its survey.
   */
  List<LogEntry> amendment(RegionStore store) throws IOException {
    Surveyed last = surveyed;
    surveyed = null;
    return last == null || last.lastDeletion == store.image().lastDeletion() || !store.mergeWaits()
        ? List.of()
        : RemovalSurvey.before(last.order, store, floors().pipesOf(id), this::isUnreadable).stream()
            .toList();
  }

  private static Map<Long, PipeSelection> selectionsOf(List<FreedRanges.Pipe> pipes) {
    return pipes.stream()
        .collect(Collectors.toMap(FreedRanges.Pipe::number, FreedRanges.Pipe::selection));
  }

  /** Removals come first, because they need no disk space. */
  private Optional<LogEntry.FileOrder> nextOrder(RegionStore store, long settledIndex)
      throws IOException {
    RegionImage planned = store.layout().planned();
    Optional<DeviceExpiry> expiry = expiry(store);
    long beforeMs = expiry.map(one -> one.firstTime(planned)).orElse(Long.MIN_VALUE);
    Optional<UnsentDropPlan> drop =
        floors()
            .takeExcess(id)
            .map(
                excess ->
                    UnsentDropPlan.of(
                        planned,
                        store.image(),
                        settledIndex,
                        excess,
                        expiry
                            .map(one -> one.firstUndroppableTime(planned))
                            .orElse(Long.MIN_VALUE)));
    if (drop.isPresent()) {
      return Optional.of(dropOrder(drop.get(), store.durable()));
    }
    Optional<List<PipeFloor>> floors = floors().of(id);
    // A receiver's TTL ends with its pipe, so it must not be combined with the floors after that.
    if (floors.isEmpty()
        || !expiry(store).map(DeviceExpiry::ttl).equals(expiry.map(DeviceExpiry::ttl))) {
      return Optional.empty();
    }
    long last =
        expiry.filter(one -> one.endangersSkippedHistory(store.image())).isPresent()
            ? RegionImage.NOTHING
            : ExpiryPlan.lastUnneeded(planned, floors.get(), settledIndex);
    Optional<LogEntry.FileOrder> removal =
        ExpiryPlan.removal(planned.files(), last, beforeMs)
            .<LogEntry.FileOrder>map(
                order -> expiresPoints() ? order : new LogEntry.Expire(beforeMs, order.last()))
            .or(() -> freeing(store, settledIndex));
    if (removal.isPresent() || lacksRoom(store)) {
      return removal;
    }
    long diskBytes = store.folder().root().toFile().getTotalSpace();
    return CompactionPlan.next(planned, floors.get(), settledIndex, diskBytes, this::staysAsItIs)
        .<LogEntry.FileOrder>map(merge -> merge)
        .or(() -> expiry.flatMap(one -> rewrite(planned, lastReadable(planned, last), one)))
        .or(() -> removalOfDeleted(store.image(), planned, settledIndex));
  }

  /** A rewrite would only queue up behind a pending order for the same file. */
  private Optional<LogEntry.FileOrder> freeing(RegionStore store, long settledIndex) {
    return floors()
        .nextFreeing(id)
        .filter(order -> order.last() <= settledIndex)
        .filter(
            order ->
                order instanceof LogEntry.ExpirePoints
                    || store.image().orders().pending().stream()
                        .noneMatch(pending -> pending.what().covers(order.last())));
  }

  /**
   * Looks up the pipes after the survey, because one may have been created while it was reading.
   */
  private Optional<LogEntry.RemoveDeleted> removalOfDeleted(
      RegionImage applied, RegionImage planned, long settledIndex) {
    if (applied.dropped()
        || !DeletionPlan.possible(applied)
        || !tools.features().get().supports(Feature.REMOVAL_OF_DELETED_POINTS)) {
      return Optional.empty();
    }
    deletedPoints.survey(
        planned.files().stream().filter(file -> !staysAsItIs(file)).toList(), applied.hidden());
    return floors().of(id).flatMap(floors -> deletedPoints.next(planned, floors, settledIndex));
  }

  /** More merges would only lengthen the queue. A corrupt file delays only its own merges. */
  private boolean lacksRoom(RegionStore store) {
    RegionImage applied = store.image();
    return !applied.orders().pending().isEmpty()
        && new FileLayout(store.durable(), applied)
            .next(merge -> merge.inputs().stream().noneMatch(this::isUnreadable))
            .isPresent();
  }

  private boolean staysAsItIs(SealedFile file) {
    return isUnreadable(file) || edited.contains(file);
  }

  /** A file without a path stands for the result of a pending merge. */
  private boolean isUnreadable(SealedFile file) {
    return file.path() == null || tools.corrupt().holds(file.path());
  }

  /**
   * Expired points are removed from older files first, so newer files wait for an unreadable one.
   */
  private long lastReadable(RegionImage planned, long last) {
    return planned.files().stream()
        .filter(this::isUnreadable)
        .mapToLong(file -> file.end() - 1)
        .reduce(last, Math::min);
  }

  private PipeFloors floors() {
    return tools.floors().get();
  }

  private boolean expiresPoints() {
    return tools.features().get().supports(Feature.DURABLE_FILE_ORDERS);
  }

  private Optional<LogEntry.FileOrder> rewrite(
      RegionImage planned, long last, DeviceExpiry expiry) {
    if (!expiresPoints()) {
      return Optional.empty();
    }
    Optional<LogEntry.ExpirePoints> overdue =
        ExpiryPlan.rewrite(planned.files(), last, expiry.ttlMs(planned), expiry);
    if (overdue.isPresent()) {
      warnOfFuturePoints(planned.firstFileAfter(overdue.get().after()).orElseThrow(), expiry);
      return Optional.of(overdue.get());
    }
    return expiry.ttl().uniform()
        ? Optional.empty()
        : expiredDevices.next(planned.files(), last, expiry).map(order -> order);
  }

  private void warnOfFuturePoints(SealedFile file, DeviceExpiry expiry) {
    if (file.times().last() > expiry.precision().fromMs(expiry.time().nowMs())) {
      LOG.warn(
          "Region {} of {} has a point at {}, which is in the future. Its file is rewritten so that the"
              + " other points can expire. Check the clocks of the sensors, and delete the point.",
          id,
          expiry.ttl().database(),
          expiry.precision().instant(file.times().last()));
    }
  }

  private LogEntry.DropUnsent dropOrder(UnsentDropPlan plan, RegionImage durable)
      throws IOException {
    long last = plan.files().get(plan.files().size() - 1).end();
    Set<SeriesKey> series = new HashSet<>();
    for (SealedFile file : durable.files()) {
      boolean unsent = !plan.unsent().isEmpty() && plan.after() < file.end() && file.end() <= last;
      if (unsent && !isUnreadable(file)) {
        INDEXES.series(file.path()).forEach(info -> series.add(info.key()));
      }
    }
    UnsentDrop drop = plan.drop(series.size(), WallClock.SYSTEM.nowMs());
    LOG.warn(
        "Region {}: its {} oldest files go to make room; {} of them, {} bytes of {} series, before"
            + " all pipes have sent them",
        id,
        plan.files().size(),
        plan.unsent().size(),
        drop.bytes(),
        drop.series());
    return new LogEntry.DropUnsent(drop);
  }

  private static Map<String, TimeRange> devicesOf(SealedFile file) {
    try {
      return INDEXES.contents(file.path()).deviceTimes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static double deletedShare(SealedFile file, Function<SeriesKey, List<TimeRange>> hidden) {
    try {
      return DeletedShare.of(file.path(), hidden);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
