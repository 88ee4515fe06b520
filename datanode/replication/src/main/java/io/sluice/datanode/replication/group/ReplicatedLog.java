package io.sluice.datanode.replication.group;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.catchup.PinnedSnapshot;
import io.sluice.datanode.replication.catchup.SnapshotInstall;
import io.sluice.datanode.replication.log.LeaderGate;
import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.datanode.replication.log.OwnLogWriter;
import io.sluice.datanode.replication.raft.GroupLogs;
import io.sluice.datanode.replication.raft.GroupMembers;
import io.sluice.datanode.replication.raft.LogStateMachine;
import io.sluice.datanode.replication.raft.RaftGroupServer;
import io.sluice.datanode.replication.replica.RegionLog;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.datanode.replication.replica.ReplicaStore;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replica of a Raft group's log, and the regions whose entries it has: either one, of a
 * log of its own, or all that share it. Leadership, membership and what becomes of the log are the
 * same for all of them.
 *
 * <p>A shared log has a store as a region has, which never holds rows: its manifest says up to
 * which index the log is needed no more.
 */
public final class ReplicatedLog implements LogStateMachine.Host, RegionLog {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedLog.class);

  /** The log behind the manifest is looked at this often when members may need it. */
  private static final long PURGE_CHECK_MS = 2_000;

  private final UUID id;
  private final ReplicaStore store;
  private final String database;
  private final ReplicaContext shared;
  private final LeaderGate gate = new LeaderGate();
  private final LogRetention retention = new LogRetention();
  private final SnapshotInstall install;
  private final LogPurge purge;

  private final LogRegions regions;

  /** The same; null for a region's own log. */
  private final SharedRegions sharing;

  private final GroupStop stop;
  private volatile RaftGroupServer raft;
  private volatile boolean started;
  private volatile long lastIndexAtStart;

  /** Somebody sends entries of an earlier version. */
  private volatile boolean largeEntries;

  private volatile boolean closed;
  private long purgeCheckAtMs;

  /** On disk when last looked at: metrics are not to wait for the disk. */
  private volatile long lengthBytes;

  /**
   * @param folder the log's: of its own region, or with those that share it inside
   */
  public ReplicatedLog(
      UUID id, Path folder, RegionStores stores, RegionOptions options, ReplicaContext shared)
      throws IOException {
    this.id = id;
    this.shared = shared;
    this.stop = new GroupStop(id, () -> raft.stop(id));
    this.store = new ReplicaStore(id, stores.at(folder, id), shared.peers(), this::others);
    this.database = store.now().identity().database();
    if (database.isEmpty()) {
      this.sharing = new SharedRegions(this, folder, stores, options, shared);
      this.regions = sharing;
    } else {
      LogWriter writer = new OwnLogWriter(id, () -> raft, shared.answers());
      this.regions = new OwnRegion(new RegionReplica(store, this, writer, options, shared));
      this.sharing = null;
    }
    PeerReplicas peers = shared.peers();
    this.install =
        new SnapshotInstall(
            id,
            store.incoming(),
            peers,
            shared.copies(),
            shared.clock(),
            this::files,
            regions::copyFrom);
    this.purge =
        new LogPurge(id, this::manifest, retention, options.keptLogBytesMax(), shared.clock());
  }

  /** Of the log: its own region's, or one without rows. */
  RegionStore manifest() {
    return store.now();
  }

  public UUID id() {
    return id;
  }

  @Override
  public String toString() {
    return sharing == null ? "Region " + id + " of " + database : "Log " + id;
  }

  /** Before the group's server starts. */
  public void attach(RaftGroupServer server) {
    raft = server;
  }

  /** This node's copy of the log's files. */
  GroupLogs files() {
    return raft.logs();
  }

  /** The group's server has started. */
  public void started() throws IOException {
    lastIndexAtStart = raft.logs().lastIndex(id);
    started = true;
  }

  /** Whether all entries that the log had at its start have been applied. */
  boolean replayed() {
    return started && manifest().image().index() >= lastIndexAtStart;
  }

  @Override
  public boolean isStarted() {
    return started;
  }

  // ---------------------------------------------------------------- its regions

  /** All regions whose entries are in this log. */
  public Collection<RegionReplica> regions() {
    return regions.all();
  }

  public Optional<RegionReplica> region(UUID region) {
    return regions.find(region);
  }

  /** The regions that share it; empty for a region's own log. */
  public Optional<SharedRegions> sharing() {
    return Optional.ofNullable(sharing);
  }

  // ---------------------------------------------------------------- what Raft drives

  @Override
  public TermIndex durable() {
    RegionImage durable = manifest().durable();
    return TermIndex.valueOf(durable.term(), durable.index());
  }

  @Override
  public Path folder() {
    return manifest().folder().root();
  }

  @Override
  public Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
      throws IOException {
    return regions.apply(at, entry, proposed);
  }

  @Override
  public void passed(TermIndex at) {
    regions.passed(at);
  }

  @Override
  public boolean closing() {
    return store.released();
  }

  /** Whoever waits in a region is let go, so that the group's server can end. */
  public void release() {
    gate.shut();
    store.release();
    regions.release();
  }

  @Override
  public synchronized void reopen() throws IOException {
    if (closed) {
      throw new IOException(this + " is closing");
    }
    store.reopen();
    regions.reopen();
    stop.forget();
    install.taken();
    if (closed) {
      beginClose();
    }
  }

  @Override
  public CompletableFuture<TermIndex> becomeLike(int leader, TermIndex first) {
    return install.from(leader, first);
  }

  @Override
  public void answerTaken() {
    install.taken();
  }

  @Override
  public void opensLog() throws IOException {
    raft.logs().opens(id, largeEntries);
  }

  @Override
  public void largeEntry() {
    largeEntries = true;
  }

  @Override
  public void logFailed() {
    gate.shut();
    stop.soon();
  }

  // ---------------------------------------------------------------- leading

  @Override
  public void ready() {
    long term = gate.begin();
    ReplicaContext.execute(
        shared.chores(), () -> regions.beginTerm().thenAccept(result -> open(term, result)));
  }

  /** An entry of this term is applied: then everything of the terms before is. */
  private void open(long term, ApplyResult result) {
    if (result instanceof ApplyResult.Applied) {
      gate.open(term);
    } else {
      LOG.warn("{}: is not led from here after all: {}", this, result);
    }
  }

  @Override
  public void lost() {
    gate.shut();
  }

  LeaderGate gate() {
    return gate;
  }

  @Override
  public boolean leads() {
    return gate.isOpen();
  }

  @Override
  public boolean awaitLead(long waitMs) throws InterruptedException {
    return gate.await(waitMs);
  }

  @Override
  public OptionalInt leader() {
    return raft.members().leader(id);
  }

  @Override
  public CompletableFuture<Boolean> readBarrier() {
    if (!gate.isOpen() || others().isEmpty()) {
      return CompletableFuture.completedFuture(gate.isOpen());
    }
    return raft.confirmLeader(id).handleAsync(this::confirmed, shared.answers());
  }

  private boolean confirmed(RaftClientReply reply, Throwable failure) {
    if (failure != null) {
      LOG.debug("{}: not sure to lead", this, failure);
    }
    return failure == null && reply.isSuccess() && gate.isOpen();
  }

  CompletableFuture<RaftClientReply> submit(Message message) {
    return raft.submit(id, message);
  }

  @Override
  public List<Integer> others() {
    return raft.members().others(id);
  }

  @Override
  public long slowestCommit() throws IOException {
    return raft.members().slowestCommit(id);
  }

  @Override
  public ReplicaState state() {
    GroupMembers.Seen seen = raft.members().seen(id);
    return new ReplicaState(
        id,
        leads(),
        seen.term(),
        seen.running(),
        seen.members(),
        Math.max(0, manifest().image().index()),
        Math.max(0, manifest().durable().index()));
  }

  /**
   * Whether it takes part and has applied an entry of the present term: then it has every entry
   * that was committed before that term.
   */
  public boolean caughtUp() {
    GroupMembers.Seen seen = raft.members().seen(id);
    return seen.running()
        && raft.members().takesPart(id)
        && manifest().image().term() == seen.term();
  }

  /**
   * Rejects the removal of another member while a region here is behind the log. Such a region may
   * still have to fetch received files, and that member may have the only copy.
   *
   * @param remaining the members after the change
   */
  public void checkRemoval(List<RegionMember> remaining) throws StatusException {
    List<UUID> behind = sharing().map(SharedRegions::behind).orElse(List.of());
    List<Integer> staying = remaining.stream().map(RegionMember::nodeId).toList();
    if (!behind.isEmpty() && !staying.containsAll(others())) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Cannot remove a replica of log "
              + id
              + " yet, because its leader is still copying data of regions "
              + behind
              + " from the other replicas. The removal continues when they have caught up.");
    }
  }

  // ---------------------------------------------------------------- the log's length

  /**
   * A member copies the image of a shared log before those of its regions. Each of these prolongs
   * that hold, because the member continues from there.
   */
  @Override
  public DurableImage openImage(RegionStore region, Predicate<String> corrupt) throws IOException {
    long heldIndex = region == manifest() ? region.durable().index() : retention.newestHeld();
    return PinnedSnapshot.open(region, heldIndex, retention, shared.clock(), corrupt);
  }

  /** Of a shared log: what it is to begin with where the images of its regions are. */
  public DurableImage openImage() throws IOException {
    return openImage(manifest(), name -> false);
  }

  @Override
  public long bytes() {
    return lengthBytes;
  }

  @Override
  public void manifestAdvanced() {
    if (sharing == null) {
      purge.run(raft);
    }
  }

  /** Now and then, on the chores thread. */
  public void tick(long nowMs) {
    if (install.forgotten(nowMs)) {
      logFailed();
    }
    regions.tick(nowMs);
    if (nowMs >= purgeCheckAtMs) {
      purgeCheckAtMs = nowMs + PURGE_CHECK_MS;
      if (started) {
        ReplicaContext.execute(shared.flusher(), this::purge);
      }
    }
  }

  private void purge() {
    if (sharing != null || !others().isEmpty()) {
      regions.passDurably();
      purge.run(raft);
    }
    try {
      lengthBytes = DurableFiles.bytesBelow(raft.logs().folder(id));
    } catch (IOException e) {
      LOG.debug("{}: the log's size is not known", this, e);
    }
  }

  // ---------------------------------------------------------------- closing

  /** Takes no more writes and waits for no flush: what is committed can be applied quickly. */
  public void beginClose() {
    closed = true;
    purge.close();
    gate.close();
    regions.all().forEach(RegionReplica::beginClose);
    store.release();
  }

  /** Returns when no reader has files open, or after {@code waitMs}; false then. */
  public boolean awaitReaders(long waitMs) throws InterruptedException {
    boolean none = true;
    for (RegionReplica region : regions.all()) {
      none &= region.store().awaitReaders(waitMs);
    }
    return none;
  }

  /** Only the host closes it, after its group's server. */
  public synchronized void close() {
    beginClose();
    regions.all().forEach(RegionReplica::close);
    try {
      store.close();
    } catch (IOException e) {
      LOG.warn("{}: closing the manifest failed", this, e);
    }
  }
}
