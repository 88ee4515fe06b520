package io.sluice.storage.region.store;

import io.sluice.common.sync.Route;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RecentWrites;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.core.FileLayout;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.memtable.WrittenPoints;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One region without Raft: applies the entries of its log in order, closes ranges and makes them
 * durable. One thread applies ({@link #apply}, {@link #passed}), one flushes ({@link #flushNext}),
 * any thread reads.
 */
public final class RegionStore implements AutoCloseable {
  private final RegionFolder folder;
  private final DurableRegion disk;
  private final RegionMemory memory;
  private final LoadedFiles loaded;
  private final RegionStateMachine entries;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  private RegionStore(
      RegionFolder folder,
      Manifest.Opened opened,
      SealedFileWriter writer,
      MemoryBudget budget,
      MissingFiles missing)
      throws IOException {
    this.folder = folder;
    this.memory = new RegionMemory(opened.image(), budget);
    try {
      this.disk = new DurableRegion(folder, opened, writer, memory);
    } catch (IOException | RuntimeException e) {
      memory.close();
      throw e;
    }
    this.loaded = new LoadedFiles(folder, missing, memory::pendingStaged);
    this.entries = new RegionStateMachine(memory, loaded);
  }

  /** Creates the folder of an empty region; durable on return. */
  public static void create(Path root, ManifestIdentity identity) throws IOException {
    new RegionFolder(root).create();
    Manifest.create(root, identity);
  }

  /**
   * Opens what {@link #create} made, as of its last durable range; the log's later entries are to
   * be applied again. A complete image of a peer is put in place first.
   *
   * @param budget counts memtable bytes of all regions of the node
   * @param missing fetches files of LoadFile entries that are not here
   * @throws RegionRefusedException when the folder is not this region's, or a file is missing
   * @throws io.sluice.storage.region.manifest.CorruptManifestException naming file and offset
   */
  public static RegionStore open(
      Path root,
      UUID clusterId,
      UUID regionId,
      SealedFileWriter writer,
      MemoryBudget budget,
      MissingFiles missing)
      throws IOException {
    new IncomingImage(root, clusterId, regionId).putInPlace();
    RegionFolder folder = new RegionFolder(root);
    Manifest.Opened opened = Manifest.open(root, folder.files(), clusterId, regionId);
    folder.create();
    folder.reconcile(opened.image().files(), opened.image().index());
    return new RegionStore(folder, opened, writer, budget, missing);
  }

  // ---------------------------------------------------------------- applying

  /** Applies an entry whose write has no id. */
  public ApplyResult apply(long term, long index, LogEntry entry, List<WrittenPoints> points)
      throws IOException {
    return apply(term, index, entry, points, null);
  }

  /**
   * Applies the entry at the next index.
   *
   * @param points the entry's points if they are decoded already, else null
   * @param part of a write, to be recorded as applied unless it is refused; null for none
   * @throws IOException when this node cannot carry out what the log says; nothing has changed and
   *     the region must stop
   */
  public ApplyResult apply(
      long term, long index, LogEntry entry, List<WrittenPoints> points, WritePart part)
      throws IOException {
    if (Insert.is(entry)) {
      return insert(term, index, List.of(new Insert(entry, points, part))).get(0);
    }
    long dataBefore = memory.applied().lastDataIndex();
    if (entry instanceof LogEntry.NewLeader leader && leader.restored()) {
      memory.sealRestored();
      folder.unmarkRestored();
    }
    ApplyResult result = entries.apply(term, index, entry, part);
    tellOfData(dataBefore);
    return result;
  }

  private void tellOfData(long dataBefore) {
    if (memory.applied().lastDataIndex() != dataBefore) {
      listeners.forEach(Runnable::run);
    }
  }

  /**
   * An entry that brings points.
   *
   * @param points as with {@link RegionStore#apply}
   * @param part likewise
   */
  public record Insert(LogEntry entry, List<WrittenPoints> points, WritePart part) {
    public static boolean is(LogEntry entry) {
      return entry instanceof LogEntry.InsertTablet
          || entry instanceof LogEntry.InsertRows
          || entry instanceof LogEntry.LoadRows;
    }

    /** Returns the route of such an entry's points. */
    public static Route routeOf(LogEntry entry) {
      return entry instanceof LogEntry.LoadRows load ? load.route() : Route.HERE;
    }
  }

  /**
   * Applies several entries of the same index: readers see the points of all of them or of none.
   * They must have the same route.
   *
   * @return the result of each
   */
  public List<ApplyResult> insert(long term, long index, List<Insert> inserts) throws IOException {
    long dataBefore = memory.applied().lastDataIndex();
    List<ApplyResult> results = entries.insert(term, index, inserts);
    tellOfData(dataBefore);
    return results;
  }

  /** Passes a log index without an entry for this region. */
  public void passed(long term, long index) {
    memory.passed(term, index);
  }

  /**
   * Passes log indexes durably, so that the log up to there is not needed to open the region.
   * Nothing happens when the region is ahead.
   */
  public void passDurably(long term, long index) throws IOException {
    disk.pass(term, index);
  }

  /** The first log index that is needed to open the region again; Long.MAX_VALUE for none. */
  public long firstPending() {
    return memory.firstPending();
  }

  /**
   * To be called by writers before they propose: waits until the flusher has caught up, at most
   * {@code waitMs}; returns whether it has.
   */
  public boolean awaitFlusher(long waitMs) throws InterruptedException {
    return memory.awaitFlusher(waitMs);
  }

  // ---------------------------------------------------------------- flushing

  /** Whether a closed range waits to be made durable. */
  public boolean flushWaits() {
    return memory.oldestRange() != null;
  }

  /**
   * Makes the oldest closed range durable: its file, then the manifest. Only the flusher calls
   * this.
   *
   * @return false when there was none
   * @throws IOException when it could not; nothing is lost, try again later
   */
  public boolean flushNext() throws IOException {
    List<String> stagedNames = disk.flushNext();
    if (stagedNames == null) {
      return false;
    }
    loaded.durable(stagedNames);
    new UnlistedFiles(folder).release(durable().files());
    new IncomingImage(folder.root(), identity().clusterId(), identity().regionId())
        .discardUpTo(durable().index());
    listeners.forEach(Runnable::run);
    return true;
  }

  // ---------------------------------------------------------------- merging files

  /** Returns the files and the orders that are pending for them. */
  public FileLayout layout() {
    return disk.merges().layout();
  }

  /** Returns why the pending orders cannot be executed, as {@link #mergeNext} has found. */
  public Optional<String> mergesStalled() {
    return disk.merges().stalled();
  }

  /** Lets {@link #mergeNext} attempt the merges again that have failed. */
  public void retryFailedMerges() {
    disk.merges().retryFailed();
  }

  /** Keeps pending orders out of the manifest while a peer that copies it cannot read them. */
  public void storeOrdersIf(BooleanSupplier supported) {
    disk.storeOrdersIf(supported);
  }

  /** Returns which points this replica has removed because of a TTL. */
  public ExpiredPoints expiredPoints() throws IOException {
    return new ExpiryMark(folder).points();
  }

  /** Returns the end of the newest file that this replica has removed as expired, or 0. */
  public long lastExpiredIndex() throws IOException {
    return new ExpiryMark(folder).lastIndex();
  }

  /** Returns whether the oldest pending order is due. */
  public boolean mergeWaits() {
    List<FileOrders.Order> pending = memory.applied().orders().pending();
    return !pending.isEmpty() && layout().isDue(pending.get(0));
  }

  /**
   * Executes one merge or removal that was ordered. May take long; {@link #beginClose} cancels it.
   * One thread at a time.
   *
   * @param corrupt files that cannot be read; their orders stay pending
   * @param removed called for each removed file, on the thread that read it last
   * @return false if no order can be executed now
   * @throws IOException when it could not; nothing has changed, try again later
   */
  public boolean mergeNext(SealedFileMerger merger, Predicate<Path> corrupt, Consumer<Path> removed)
      throws IOException {
    boolean executed = disk.mergeNext(merger, corrupt, removed, () -> {});
    if (executed) {
      listeners.forEach(Runnable::run);
    }
    return executed;
  }

  /**
   * @param step runs between any two changes on disk, for tests to stop at
   */
  boolean mergeNext(SealedFileMerger merger, Consumer<Path> removed, Runnable step)
      throws IOException {
    return disk.mergeNext(merger, path -> false, removed, step);
  }

  /** Receives files of a peer that are to replace corrupt ones. */
  public FileReplacement replacement() {
    return disk.replacement();
  }

  /**
   * Replaces corrupt files by those of a peer that have arrived: durably, then visibly; then the
   * corrupt files are removed. Waits for a merge under way.
   *
   * @param removed as with {@link #mergeNext}
   * @return false when the corrupt files have been merged or removed; nothing has changed
   * @throws IOException when it could not; nothing has changed
   */
  public boolean replace(RepairWindow window, Consumer<Path> removed) throws IOException {
    return replace(window, removed, () -> {});
  }

  /**
   * See {@link io.sluice.storage.region.replica.LocalRegion#replaceCorrupt}.
   *
   * @param removed as with {@link #mergeNext}
   */
  public Path replaceCorrupt(SealedFile corrupt, Optional<SealedFile> made, Consumer<Path> removed)
      throws IOException {
    Path kept = folder.keepCorrupt(corrupt.path());
    if (!replace(new RepairWindow(List.of(corrupt), made.stream().toList()), removed)) {
      Files.deleteIfExists(kept);
      throw new IOException(corrupt.path() + " is not part of the region any more");
    }
    return kept;
  }

  /**
   * @param step runs between any two changes on disk, for tests to stop at
   */
  boolean replace(RepairWindow window, Consumer<Path> removed, Runnable step) throws IOException {
    return disk.replace(window, removed, step);
  }

  // ---------------------------------------------------------------- reading

  /** The view of a region before its first entry. */
  public static RegionView emptyView() {
    return viewOf(RegionImage.EMPTY);
  }

  /** Returns a view of the files in a manifest. It does not keep them from being removed. */
  public static RegionView viewOf(RegionImage image) {
    return new StoreView(Optional.empty(), image, List.of(), new FilePins().pin());
  }

  /** Whether everything that was applied is durable. */
  public boolean idle() {
    return memory.idle();
  }

  public RegionView view() {
    return memory.view(folder().root(), disk.pins().pin());
  }

  /** The region as of the last applied entry. */
  public RegionImage image() {
    return memory.image();
  }

  /** The region as of its last durable range. */
  public RegionImage durable() {
    return disk.image();
  }

  /** See {@link io.sluice.storage.region.replica.LocalRegion#openImage}. */
  public DurableImage openImage() throws IOException {
    return disk.openImage();
  }

  /** Returns the rows in memory, for pipes. */
  public MemoryRows memoryRows() {
    return memory.streamed();
  }

  /** Returns the end of the last closed range. Takes no lock. */
  public long closedTo() {
    return memory.closedTo();
  }

  /** What the open range holds. */
  public Unsealed unsealed() {
    return memory.unsealed();
  }

  /**
   * @param memtableBytes of the open memtables
   * @param largestBytes of the largest of them; each route has one
   * @param streamed whether a pipe holds the range
   * @param data whether points or schema changed
   * @param anything whether anything changed that the manifest does not have yet
   * @param loadedFiles number of loaded files that the manifest does not list yet, so that they
   *     cannot be merged
   * @param after end of the last closed range
   */
  public record Unsealed(
      long memtableBytes,
      long largestBytes,
      long pointsPerSeries,
      boolean streamed,
      boolean data,
      boolean anything,
      int loadedFiles,
      long after) {
    /** Describes a range with one memtable that no pipe holds. */
    public Unsealed(
        long memtableBytes, boolean data, boolean anything, int loadedFiles, long after) {
      this(memtableBytes, memtableBytes, 0, false, data, anything, loadedFiles, after);
    }
  }

  /** Open memtable and those being written. */
  public long memtableBytes() {
    return memory.bytes();
  }

  public RecentWrites recentWrites() {
    return entries.recentWrites();
  }

  public long ingestedPoints() {
    return entries.ingestedPoints();
  }

  public ManifestIdentity identity() {
    return disk.identity();
  }

  public RegionFolder folder() {
    return folder;
  }

  /** See {@link io.sluice.storage.region.replica.LocalRegion#onAdvance}. */
  public void onAdvance(Runnable listener) {
    listeners.add(listener);
  }

  /**
   * Whether the complete file of a LoadFile entry is staged. Every byte is checked, since a region
   * with a wrong file cannot continue once the entry is in the log.
   */
  public boolean staged(LogEntry.LoadFile load) throws IOException {
    return loaded.staged(load);
  }

  /** See {@link io.sluice.storage.region.replica.LocalRegion#loadFile}. */
  public Optional<Path> loadFile(String stagedName, long lengthBytes, int crc32c)
      throws IOException {
    return loaded.find(image(), stagedName, lengthBytes, crc32c);
  }

  /**
   * To be called when the log has been replayed, before anything new is proposed: removes staged
   * files that no entry needs.
   */
  public void goLive() throws IOException {
    loaded.goLive();
  }

  /** Returns a future that completes when no files are being read. */
  public CompletableFuture<Void> withoutReaders() {
    return disk.pins().none();
  }

  /**
   * Ends all waits for the flusher, so that committed entries are applied quickly before {@link
   * #close}.
   */
  public void beginClose() {
    memory.beginClose();
  }

  /**
   * Closes the region. Waiting threads return, a flush under way is completed, a merge is
   * cancelled. What is not durable yet is in the log.
   */
  @Override
  public void close() throws IOException {
    beginClose();
    disk.close(memory::close);
  }
}
