package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.Feature;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.replication.catchup.PeerFiles;
import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.datanode.replication.log.NewLeaderEntry;
import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RecentWrites;
import io.sluice.storage.region.RegionFigures;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's replica on this node: its store, and its part of the log. A region that is opened
 * again gets a new instance.
 */
public final class RegionReplica implements LocalRegion {
  private static final Logger LOG = LoggerFactory.getLogger(RegionReplica.class);

  private final ManifestIdentity identity;
  private final RegionStore store;
  private final PeerFiles missing;
  private final RegionLog log;
  private final LogWriter writer;
  private final ReplicaContext shared;

  private final EntryApplier entries = new EntryApplier();
  private final Proposals proposals;
  private final Sealing sealing;
  private final SealRequests requests;
  private final Compaction compaction;
  private volatile boolean closed;

  /** In a log of its own: the first index of the latest term. */
  private volatile long termStart;

  /** False while it lacks entries that its log has had. */
  private volatile boolean serves = true;

  private volatile boolean left;

  /** Whether a pipe has waited for a merge that is not possible. */
  private volatile boolean blocksPipe;

  /**
   * @param store the replica's to close
   * @param missing fetches files for the store; the replica's to close
   * @param writer appends the region's entries to {@code log}
   */
  public RegionReplica(
      RegionStore store,
      PeerFiles missing,
      RegionLog log,
      LogWriter writer,
      RegionOptions options,
      ReplicaContext shared) {
    this.store = store;
    this.missing = missing;
    this.log = log;
    this.writer = writer;
    this.shared = shared;
    this.identity = store.identity();
    UUID id = id();
    this.proposals =
        new Proposals(
            id,
            options,
            log,
            writer,
            shared.limits(),
            shared.schema(),
            shared.quotas(),
            new StagedFileReplication(id, shared.peers(), shared.runtime()),
            store,
            shared.features());
    this.sealing =
        new Sealing(
            id,
            new SealTimer(id, log, options, shared.sealPace(), shared.ticks()::soon),
            proposals,
            writer,
            shared.limits().memtables(),
            store,
            shared.runtime().flusher(),
            shared.runtime().answers(),
            this::manifestAdvanced);
    this.requests =
        new SealRequests(
            id, shared.limits().memtables(), shared.peers(), shared.runtime().copies());
    this.compaction = new Compaction(id, new Leader(), store, shared.merging());
    store.storeOrdersIf(() -> shared.features().get().supports(Feature.DURABLE_FILE_ORDERS));
    store.onAdvance(this::advanced);
    advanced();
  }

  private void advanced() {
    sealing.durable(store.durable().index());
  }

  // ---------------------------------------------------------------- the store

  public RegionStore store() {
    return store;
  }

  /** The log that has its entries, of its own or shared. */
  public RegionLog log() {
    return log;
  }

  /** Whether it takes part at all, wherever its log is led. */
  public void serve(boolean now) {
    serves = now;
  }

  /** Ends its service permanently, because the region continues in another log. */
  public void leave() {
    left = true;
  }

  public boolean hasLeft() {
    return left;
  }

  // ---------------------------------------------------------------- applying

  /** The entry at the next index of a log of its own. */
  public ApplyResult apply(TermIndex at, ByteBuffer bytes, Object proposed, WritePart part)
      throws IOException {
    EncodedEntry known = proposed instanceof EncodedEntry encoded ? encoded : null;
    return apply(at, List.of(new EntryApplier.Logged(bytes, known, part))).get(0);
  }

  /** What the next index of a shared log has for it. */
  public List<ApplyResult> apply(TermIndex at, List<EntryApplier.Logged> logged)
      throws IOException {
    long closedTo = store.closedTo();
    List<ApplyResult> results = entries.apply(store, at, logged);
    EncodedEntry known = logged.get(0).proposed();
    boolean insert = known != null && known.entry() != null && RegionStore.Insert.is(known.entry());
    if (!insert || store.closedTo() != closedTo) {
      sealing.rangeClosed();
      compaction.ordered();
    }
    return results;
  }

  /**
   * An index of the log has nothing for it. The store stays before the first part of an entry: a
   * range that ended among them would be read without its beginning after a restart.
   */
  public void passed(TermIndex at) {
    if (!entries.gathering()) {
      if (at.getTerm() > image().term()) {
        termStart = at.getIndex();
      }
      store.passed(at.getTerm(), at.getIndex());
    }
  }

  /** The first log index that is needed to open it again; Long.MAX_VALUE for none. */
  public long firstPending() {
    return entries.firstPending(store);
  }

  private void manifestAdvanced() {
    log.manifestAdvanced();
    compaction.look();
  }

  /** What compaction needs of a leader. */
  private final class Leader implements Compaction.Leader {
    @Override
    public boolean leads() {
      return RegionReplica.this.leads();
    }

    @Override
    public long slowestCommit() throws IOException {
      return log.slowestCommit();
    }

    @Override
    public CompletableFuture<ApplyResult> propose(LogEntry entry) {
      return proposals.submit(entry);
    }
  }

  // ---------------------------------------------------------------- leading

  /** This node leads its log; completes when that stands there. */
  public CompletableFuture<ApplyResult> beginTerm() {
    goLive();
    return writer.append(
        NewLeaderEntry.withNewEpoch(store.folder(), termStart, shared.features().get()), null);
  }

  /** Appends an entry without effect. */
  public CompletableFuture<ApplyResult> appendNothing() {
    return proposals.submit(Proposals.BARRIER);
  }

  /** Before anybody stages a file here: what is left in the staging folder goes. */
  public void goLive() {
    try {
      store.goLive();
    } catch (IOException e) {
      LOG.warn("Region {}: leftovers in the staging folder stay", id(), e);
    }
  }

  @Override
  public boolean leads() {
    return log.leads() && serves && !left && !closed;
  }

  @Override
  public OptionalInt leader() {
    return log.leader();
  }

  @Override
  public CompletableFuture<ApplyResult> readBarrier() {
    return proposals.readBarrier();
  }

  @Override
  public ReplicaState state() {
    ReplicaState whole = log.state();
    return new ReplicaState(
        id(),
        whole.leads(),
        whole.term(),
        whole.running(),
        whole.members(),
        whole.formerMembers(),
        Math.max(0, store.image().index()),
        durableIndex(),
        whole.impairment());
  }

  // ---------------------------------------------------------------- proposing and sealing

  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry, WriteId write) {
    return propose(entry, write, EditGuard.readIndexOf(entry));
  }

  @Override
  public CompletableFuture<ApplyResult> proposeUnlessEdited(
      LogEntry.LoadPoints load, long readIndex, WriteId write) {
    return propose(load, write, OptionalLong.of(readIndex));
  }

  @Override
  public long schemaBytesFreeFor(UUID sender) {
    return proposals.schemaBytesFreeFor(sender);
  }

  private CompletableFuture<ApplyResult> propose(
      LogEntry entry, WriteId write, OptionalLong readIndex) {
    return serves && !left
        ? proposals.propose(entry, new Proposals.Terms(write, readIndex))
        : CompletableFuture.completedFuture(LogWriter.notLed(id()));
  }

  @Override
  public CompletableFuture<ApplyResult> beginEpoch() {
    return writer.beginEpoch().copy();
  }

  /** Returns why this replica could not serve all requests as the leader, although it is open. */
  public Optional<String> impairment() {
    if (compaction.failure().isEmpty()) {
      blocksPipe = false;
    }
    return sealing.failure().or(() -> compaction.failure().filter(reason -> blocksPipe));
  }

  @Override
  public CompletableFuture<ApplyResult> flush() {
    return sealing.flush();
  }

  @Override
  public void sealSoon() {
    sealing.soon();
  }

  @Override
  public MemoryRows memoryRows() {
    return store.memoryRows();
  }

  /** Writes the closed ranges on this thread. */
  public void flushNow() throws IOException {
    boolean any = false;
    while (store.flushNext()) {
      any = true;
    }
    if (any) {
      manifestAdvanced();
    }
  }

  /** Whether all it has is in files: then {@link #tick} has nothing to do. */
  public boolean idle() {
    return store.idle();
  }

  /** Now and then, on the chores thread. */
  public void tick(long nowMs) {
    if (leads()) {
      sealing.tick(nowMs);
    } else if (log.isStarted()) {
      sealing.follow(nowMs);
      requests.tick(store.unsealed().memtableBytes(), leader());
      if (shared.limits().memtables().full()) {
        shared.ticks().soon();
      }
    }
    if (sealing.retryDue(nowMs)) {
      ReplicaContext.execute(shared.runtime().flusher(), sealing::flushWaiting);
    }
  }

  /** Now and then: time alone makes files expire, and others need them no more. */
  @Override
  public void lookForMerges() {
    compaction.look();
  }

  // ---------------------------------------------------------------- reading

  @Override
  public UUID id() {
    return identity.regionId();
  }

  @Override
  public String database() {
    return identity.database();
  }

  @Override
  public RegionImage image() {
    return store.image();
  }

  @Override
  public RegionView view() {
    return store.view();
  }

  @Override
  public boolean mustMergeBeforeSending(long position) throws IOException {
    boolean waits = store.layout().mustMergeBeforeSending(position);
    Optional<String> failure = compaction.failure();
    if (waits && failure.isPresent()) {
      blocksPipe = true;
      throw new IOException("region " + id() + " cannot continue because " + failure.get());
    }
    return waits;
  }

  @Override
  public long durableIndex() {
    return Math.max(0, store.durable().index());
  }

  @Override
  public void onAdvance(Runnable listener) {
    store.onAdvance(listener);
  }

  @Override
  public Path stagingFolder() {
    return store.folder().staging();
  }

  @Override
  public RegionFigures figures() {
    List<SealedFile> files = store.durable().files();
    return new RegionFigures(
        store.memtableBytes(),
        log.bytes(),
        files.size() + store.unsealed().loadedFiles(),
        files.stream().mapToLong(SealedFile::lengthBytes).sum(),
        store.ingestedPoints());
  }

  @Override
  public DurableImage openImage() throws IOException {
    Path files = store.folder().root();
    return log.openImage(store, name -> shared.corrupt().holds(files.resolve(name)));
  }

  @Override
  public void suspect(Path file) {
    shared.corrupt().suspect(file);
  }

  @Override
  public long lastExpiredIndex() throws IOException {
    return store.lastExpiredIndex();
  }

  @Override
  public ExpiredPoints expiredPoints() throws IOException {
    return store.expiredPoints();
  }

  @Override
  public RecentWrites recentWrites() {
    return store.recentWrites();
  }

  @Override
  public List<SealedFile> corrupt() {
    List<SealedFile> listed = store.durable().files();
    return shared.corrupt().nowhereElse(id()).stream().filter(listed::contains).toList();
  }

  @Override
  public Path replaceCorrupt(SealedFile corrupt, Optional<SealedFile> made) throws IOException {
    Path kept = store.replaceCorrupt(corrupt, made, shared.merging().files().removed());
    shared.corrupt().gone(corrupt.path());
    return kept;
  }

  @Override
  public Optional<Path> loadFile(String stagedName, long lengthBytes, int crc32c)
      throws IOException {
    return store.loadFile(stagedName, lengthBytes, crc32c);
  }

  /** Takes no more writes and waits for no flush: what is committed can be applied quickly. */
  public void beginClose() {
    closed = true;
    proposals.close();
    compaction.close();
    sealing.close();
    missing.close();
    store.beginClose();
  }

  /** Only its log closes a replica. */
  @Override
  public synchronized void close() {
    beginClose();
    try {
      store.close();
    } catch (IOException e) {
      LOG.warn("Region {}: closing the manifest failed", id(), e);
    }
  }
}
