package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.Delivery;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.sync.sender.port.Backlog;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ships one region that is led here, as changesets in the order of its log. Thread-safe. */
public final class RegionSource implements SourceRegion {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long WRITE_MS_MAX = 10_000;

  private final LocalRegion region;
  private final SealedFileChangeset sealedFiles;
  private final ReleasedChangeset rejoins;
  private final DeletionScope deletions;
  private final SelectionLog selections;
  private final PipeBaselines baselines;
  private final ShippingOrder order;
  private final ConfigNodePipes pipes;
  private final Path outgoing;
  private final RowChangesets rows;
  private final BooleanSupplier streaming;

  /** The pipes for which {@link #holdRows} has been called. */
  private final Set<Long> holding = ConcurrentHashMap.newKeySet();

  /**
   * @param baselines tell the history of the region from what was written after a pipe was created
   * @param order decides which pipes ship the region now
   * @param outgoing folder for links and files made to be sent
   * @param streaming whether rows may be sent from memory now
   */
  public RegionSource(
      LocalRegion region,
      TsFileCutter cutter,
      RegionReader reader,
      ReleasedChangeset rejoins,
      PipeBaselines baselines,
      ShippingOrder order,
      ConfigNodePipes pipes,
      Path outgoing,
      BooleanSupplier streaming) {
    this.region = region;
    this.sealedFiles = new SealedFileChangeset(region, cutter);
    this.rejoins = rejoins;
    this.deletions = new DeletionScope(region, reader);
    this.selections = new SelectionLog(region, deletions);
    this.baselines = baselines;
    this.order = order;
    this.pipes = pipes;
    this.outgoing = outgoing;
    this.streaming = streaming;
    this.rows = new RowChangesets(region, selections, baselines, rejoins, this::fresh);
  }

  LocalRegion region() {
    return region;
  }

  @Override
  public UUID id() {
    return region.id();
  }

  @Override
  public String database() {
    return region.database();
  }

  @Override
  public boolean shippedBy(long pipeNumber) {
    return order.ships(region.id(), pipeNumber);
  }

  @Override
  public EpochHistory epochs() {
    return region.image().epochs();
  }

  @Override
  public void beginEpoch() throws IOException {
    await(region.beginEpoch());
  }

  @Override
  public List<PipeId> currentPipes() throws IOException {
    return pipes.currentPipes();
  }

  @Override
  public long logEnd() {
    // A new leader may have applied a Seal, but not yet written its own file of that range.
    return Math.max(
        region.state().appliedIndex(),
        Math.max(region.durableIndex(), region.image().lastDataIndex()));
  }

  @Override
  public long lastDataIndex() {
    return region.image().lastDataIndex();
  }

  @Override
  public Backlog backlogAfter(long index) {
    long files = 0;
    long bytes = 0;
    SealedFile oldest = null;
    try (RegionView view = region.view()) {
      for (SealedFile file : view.files()) {
        if (file.end() > index) {
          files++;
          bytes += file.lengthBytes();
          oldest = oldest == null ? file : oldest;
        }
      }
      long flushing =
          view.memory().stream()
              .filter(memory -> index < memory.end() && memory.end() < Long.MAX_VALUE)
              .mapToLong(RegionView.Memory::rows)
              .sum();
      long unsent = flushing + region.memoryRows().rowsAfter(index);
      return new Backlog(files, bytes, oldest == null ? 0 : writtenAtMs(oldest), unsent);
    }
  }

  private static long writtenAtMs(SealedFile file) {
    try {
      return Files.getLastModifiedTime(file.path()).toMillis();
    } catch (IOException e) {
      LOG.debug("no time of {}", file.path(), e);
      return 0;
    }
  }

  @Override
  public Optional<ReadyRange> openNextAfter(long index, Wanted wanted) throws IOException {
    if (region.mustMergeBeforeSending(index)) {
      return Optional.empty();
    }
    selections.complete(wanted, this::propose);
    Optional<ReadyRange> streamed = rowsAfter(index, wanted);
    if (streamed.isPresent()) {
      return streamed;
    }
    // This view keeps the next file until it is linked or copied.
    try (RegionView pinned = region.view()) {
      Optional<SealedFile> next = fileAfter(index, wanted);
      if (next.isEmpty()) {
        return Optional.empty();
      }
      // Rows may have been written and flushed since the first look.
      streamed = rowsAfter(index, wanted);
      if (streamed.isPresent()) {
        return streamed;
      }
      // Read after the file is known: this view and the image have all entries before its end.
      try (RegionView view = region.view()) {
        ReadyRange range = open(view, index, next.get(), wanted);
        long skippedTo = Math.max(range.end(), endOfFilesAcrossHold(index, wanted));
        region.memoryRows().skip(wanted.pipeNumber(), index, skippedTo);
        return Optional.of(dependingOnMerges(range, view));
      }
    }
  }

  /**
   * A range that ends inside a merged file leaves that file's earlier points for later. The
   * receiver must not continue there if a restore has undone the merge.
   */
  private ReadyRange dependingOnMerges(ReadyRange range, RegionView view) {
    boolean insideFile =
        view.files().stream()
            .anyMatch(file -> file.start() < range.end() && range.end() < file.end());
    long cutBy = Math.max(range.cutBy(), insideFile ? region.image().orders().lastIndex() : 0);
    return new ReadyRange(
        range.start(), range.end(), cutBy, range.via(), range.file(), range.rows());
  }

  private Optional<ReadyRange> rowsAfter(long index, Wanted wanted) throws IOException {
    return wanted.rows().isPresent() && streaming.getAsBoolean()
        ? rows.next(index, wanted, wanted.rows().get())
        : Optional.empty();
  }

  /** Returns the next durable range, except the receiver's own files amid rows that it lacks. */
  private Optional<SealedFile> fileAfter(long index, Wanted wanted) {
    Optional<SealedFile> next = region.firstSealedAfter(index);
    while (next.isPresent()
        && next.get().route().passes(wanted.receiver())
        && passesRows(next.get(), wanted)) {
      next = region.firstSealedAfter(next.get().end());
    }
    // A handshake can return to a position before a held range. Its file must not be next then.
    long heldStart =
        region.memoryRows().nextHeldStart(wanted.pipeNumber(), index).orElse(Long.MAX_VALUE);
    return wanted.rows().isPresent() && next.isPresent() && heldStart <= next.get().start()
        ? Optional.of(new SealedFile(index, heldStart, null, 0, 0, TimeRange.NONE, Route.HERE))
        : next;
  }

  /**
   * Returns the last end of the merged files that reach from before the next held range into it, or
   * 0. They must be sent, because the range's rows would pass their end without their older points.
   */
  private long endOfFilesAcrossHold(long index, Wanted wanted) {
    OptionalLong heldStart = region.memoryRows().nextHeldStart(wanted.pipeNumber(), index);
    if (heldStart.isEmpty()) {
      return 0;
    }
    return region.image().files().stream()
        .filter(file -> file.start() < heldStart.getAsLong() && heldStart.getAsLong() < file.end())
        .filter(file -> !file.route().passes(wanted.receiver()))
        .mapToLong(SealedFile::end)
        .max()
        .orElse(0);
  }

  /** Returns whether a later file may have rows for the receiver that precede this file's end. */
  private boolean passesRows(SealedFile file, Wanted wanted) {
    long durableIndex = region.durableIndex();
    return region.image().files().stream()
        .anyMatch(
            later ->
                later.start() < file.end()
                    && file.end() < later.end()
                    && later.end() <= durableIndex
                    && !later.route().passes(wanted.receiver()));
  }

  @Override
  public boolean streams() {
    return true;
  }

  @Override
  public void holdRows(long pipeNumber) {
    if (streaming.getAsBoolean() && holding.add(pipeNumber)) {
      region.memoryRows().hold(rows.holder(pipeNumber));
    }
  }

  @Override
  public void releaseRows(long pipeNumber, long index) {
    region.memoryRows().release(pipeNumber, index);
  }

  @Override
  public long sealedIndex() {
    return region.durableIndex();
  }

  /**
   * @param file the next durable range; anything else to be sent before its end goes first
   */
  private ReadyRange open(RegionView view, long index, SealedFile file, Wanted wanted)
      throws IOException {
    List<QuarantinedSeries> held = List.copyOf(region.image().quarantine().of(wanted.pipeNumber()));
    long rejoinAt = nextRejoin(held, index).orElse(Long.MAX_VALUE);
    Optional<DeletionAt> deletion = deletions.firstAfter(index, wanted);
    SelectionHistory history = selections.history(wanted);
    long cutBy = Math.max(cutBy(view, held, wanted), history.alteredAt());
    long deletionAt = deletion.map(DeletionAt::index).orElse(Long.MAX_VALUE);
    Optional<Resend> resend = nextResend(wanted.pipeNumber(), index);
    long resendAt = resend.map(Resend::index).orElse(Long.MAX_VALUE);
    Optional<SelectionStep> step = history.nextBackfill(index);
    long stepAt = step.map(SelectionStep::index).orElse(Long.MAX_VALUE);
    if (stepAt <= file.end() && stepAt < Math.min(rejoinAt, Math.min(deletionAt, resendAt))) {
      cutBy = Math.max(cutBy, view.lastDeletion());
      PointFilter added = history.filterOf(step.get()).withoutQuarantined(held, stepAt);
      return backfilling(view, index, step.get(), cutBy, added, wanted);
    }
    if (rejoinAt <= file.end() && rejoinAt < Math.min(deletionAt, resendAt)) {
      return rejoining(view, held, index, rejoinAt, cutBy, history.filterAt(rejoinAt));
    }
    if (resendAt <= file.end() && resendAt < deletionAt) {
      cutBy = Math.max(cutBy, view.lastDeletion());
      PointFilter filter = history.filterAt(resendAt).withoutQuarantined(held, resendAt);
      return resending(view, index, resend.get(), cutBy, filter);
    }
    Baseline baseline = baselines.of(wanted.pipeNumber(), region);
    if (deletionAt <= file.end()) {
      Deletion selected =
          deletions.of(
              view, deletion.get(), baseline, history.filterAt(deletionAt), history.alteredAt());
      return deleting(index, deletionAt, cutBy, deletion.get().route(), selected);
    }
    // Files are ordered by their end; ranges without points have none.
    long start = Math.min(index, file.start());
    long firstMs = baselines.skippedBeforeMs(wanted.pipeNumber(), region, file.end());
    PointFilter unexpired =
        history.filterAt(file.end()).within(new TimeRange(firstMs, Long.MAX_VALUE));
    Set<SeriesKey> replaced = wanted.deletions() ? Set.of() : sealedFiles.replaced(view, file);
    cutBy = replaced.isEmpty() ? cutBy : Math.max(cutBy, view.lastDeletion());
    // A pipe without SyncDelOp sends points as they were written, unless they were deleted before
    // the pipe existed or selected this database.
    long deletedUpTo =
        wanted.deletions()
            ? view.lastDeletion()
            : Math.min(
                view.lastDeletion(), Math.max(baseline.certainIndex(), history.selectedAt()));
    cutBy = deletedUpTo > file.end() ? Math.max(cutBy, deletedUpTo) : cutBy;
    // This position does not cover all earlier rows. If a restore reopens their range, the receiver
    // must not continue there.
    cutBy = passesRows(file, wanted) ? Math.max(cutBy, logEnd()) : cutBy;
    Optional<ChangesetFile> changeset =
        sealedFiles.make(
            view, file, held, replaced, wanted, unexpired, deletedUpTo, fresh(file.end()));
    return new ReadyRange(start, file.end(), cutBy, file.route(), changeset);
  }

  /**
   * The newest log entry that may have removed points from a range. Merges have applied deletions
   * too, none of which is newer than the newest one.
   */
  private long cutBy(RegionView view, List<QuarantinedSeries> held, Wanted wanted) {
    long deletion = wanted.deletions() ? view.lastDeletion() : 0;
    // The index of the entry that quarantined a series is not recorded, but it was applied.
    return held.isEmpty() ? deletion : logEnd();
  }

  private ReadyRange deleting(long start, long end, long cutBy, Route route, Deletion deletion)
      throws IOException {
    if (deletion.range().empty()) {
      return new ReadyRange(start, end, cutBy, route, Optional.empty());
    }
    byte[] bytes = DeletionChangeset.bytes(deletion);
    ChangesetFile changeset = OutgoingDeletion.write(fresh(end), bytes);
    return new ReadyRange(start, end, cutBy, route, Optional.of(changeset));
  }

  /** Returns the changeset of a step that delivers points which ALTER PIPE has added. */
  private ReadyRange backfilling(
      RegionView view, long start, SelectionStep step, long cutBy, PointFilter added, Wanted wanted)
      throws IOException {
    if (step.isDeletion()) {
      // A later deletion may have replaced it.
      Optional<DeletionAt> at =
          deletions
              .firstAfter(step.deletionIndex() - 1, wanted)
              .filter(found -> found.index() == step.deletionIndex());
      if (at.isEmpty()) {
        return new ReadyRange(start, step.index(), cutBy, Route.HERE, Optional.empty());
      }
      Baseline baseline = baselines.of(wanted.pipeNumber(), region);
      Deletion deletion = deletions.forBackfill(view, at.get(), added, step.index(), baseline);
      return deleting(start, step.index(), cutBy, at.get().route(), deletion);
    }
    List<SeriesKey> keys =
        view.series(PipeSelection.ALL.patterns()).stream().map(SeriesInfo::key).toList();
    Path target = fresh(step.index());
    Optional<ChangesetFile> file =
        rejoins
            .write(ViewPart.without(view, wanted.receiver()), keys, step.index(), added, target)
            .map(facts -> new OutgoingFile(target, facts.lengthBytes(), facts.crc32c()));
    return new ReadyRange(start, step.index(), cutBy, Route.HERE, file);
  }

  private static OptionalLong nextRejoin(List<QuarantinedSeries> held, long index) {
    return held.stream().mapToLong(QuarantinedSeries::rejoinIndex).filter(at -> at > index).min();
  }

  private ReadyRange rejoining(
      RegionView view,
      List<QuarantinedSeries> held,
      long start,
      long index,
      long cutBy,
      PointFilter filter)
      throws IOException {
    List<SeriesKey> keys =
        held.stream()
            .filter(one -> one.rejoinIndex() == index)
            .map(QuarantinedSeries::key)
            .toList();
    Path target = fresh(index);
    Optional<ChangesetFile> file =
        rejoins
            .write(view, keys, index, filter, target)
            .map(facts -> new OutgoingFile(target, facts.lengthBytes(), facts.crc32c()));
    return new ReadyRange(start, index, cutBy, Route.HERE, file);
  }

  private Optional<Resend> nextResend(long pipeNumber, long index) {
    return region.image().quarantine().resends(pipeNumber).stream()
        .filter(one -> one.index() > index)
        .findFirst();
  }

  /**
   * The changeset of a resend, without quarantined series. It includes rows that came from the
   * receiver, which may have lost or overwritten them since.
   */
  private ReadyRange resending(
      RegionView view, long start, Resend resend, long cutBy, PointFilter filter)
      throws IOException {
    Path target = fresh(resend.index());
    Optional<ChangesetFile> file =
        rejoins
            .write(view, resend, filter, target)
            .map(facts -> new OutgoingFile(target, facts.lengthBytes(), facts.crc32c()));
    return new ReadyRange(start, resend.index(), cutBy, Route.HERE, file);
  }

  @Override
  public int quarantine(long pipeNumber, long sinceIndex, List<SeriesConflict> series)
      throws IOException {
    Set<SeriesKey> before =
        region.image().quarantine().of(pipeNumber).stream()
            .filter(QuarantinedSeries::held)
            .map(QuarantinedSeries::key)
            .collect(Collectors.toSet());
    propose(
        new LogEntry.QuarantineSeries(pipeNumber, sinceIndex, WallClock.SYSTEM.nowMs(), series));
    return (int)
        series.stream()
            .map(one -> new SeriesKey(one.device(), one.measurement()))
            .filter(key -> !before.contains(key))
            .count();
  }

  @Override
  public void selectionChanged(long pipeNumber, PipeScope scope) {
    selections.beginSwitch(pipeNumber, scope);
  }

  @Override
  public int quarantined(long pipeNumber) {
    return (int)
        region.image().quarantine().of(pipeNumber).stream().filter(QuarantinedSeries::held).count();
  }

  @Override
  public long delivered(long pipeNumber, UUID receiver) {
    Delivery delivery = region.image().deliveries().get(pipeNumber);
    return delivery != null && delivery.receiver().equals(receiver) ? delivery.index() : 0;
  }

  @Override
  public void recordDelivery(long pipeNumber, UUID receiver, long index) throws IOException {
    propose(new LogEntry.SetDelivery(pipeNumber, new Delivery(receiver, index)));
  }

  @Override
  public void forgetPipe(long pipeNumber) {
    releaseRows(pipeNumber, Long.MAX_VALUE);
    if (!region.image().knowsPipe(pipeNumber)) {
      return;
    }
    try {
      propose(new LogEntry.ForgetPipe(pipeNumber));
    } catch (IOException e) {
      // The region's next leader is told of the drop too; until then the entries do no harm.
      LOG.warn("what pipe {} had quarantined of region {} stays known", pipeNumber, region.id(), e);
    }
  }

  private void propose(LogEntry entry) throws IOException {
    await(region.propose(entry));
  }

  private void await(CompletableFuture<ApplyResult> outcome) throws IOException {
    ApplyResult result;
    try {
      result = outcome.get(WRITE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new IOException("region " + region.id() + " has not answered", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("this node is closing", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a region's answer is never exceptional", e);
    }
    if (result instanceof ApplyResult.Refused refused) {
      throw new IOException(refused.message());
    } else if (!(result instanceof ApplyResult.Applied)) {
      throw new IOException("region " + region.id() + ": " + result);
    }
  }

  @Override
  public Optional<Frame.Properties> propertiesAfter(
      List<PropertyPosition> received, long upToIndex, Wanted wanted) throws IOException {
    RegionImage image = region.image();
    if (!image.propertyJournal().started() && !image.dropped()) {
      propose(new LogEntry.StartPropertyJournal());
    }
    Optional<Frame.Properties> batch =
        PropertyExport.next(region.image(), received, upToIndex, wanted);
    // An outdated selection must not consume the revisions that a switch makes for added series.
    selections.requireCurrent(wanted);
    return batch;
  }

  @Override
  public void sealSoon() {
    region.sealSoon();
  }

  private Path fresh(long end) {
    return outgoing.resolve(region.id() + "-" + end + "-" + UUID.randomUUID() + ".tsfile");
  }
}
