package io.sluice.datanode.replication.group;

import io.sluice.common.raft.core.RaftStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.catchup.ImageCopy;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.catchup.PeerFiles;
import io.sluice.datanode.replication.catchup.PinnedSnapshot;
import io.sluice.datanode.replication.catchup.SnapshotInstall;
import io.sluice.datanode.replication.log.LeaderGate;
import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.datanode.replication.log.OwnLogWriter;
import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.datanode.replication.replica.RegionLog;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.RegionTicks;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replica of a Raft group's log, and the regions whose entries it has: either one, of a
 * log of its own, or all that share it. It is opened once and closed once. After a fault or a
 * copied image it is replaced by a new instance, which starts from the disk like a new process.
 *
 * <p>A shared log has a store as a region has, which never holds rows: its manifest says up to
 * which index the log is needed no more.
 */
public final class ReplicatedLog implements RaftGroup.Host, RegionLog, SnapshotInstall.Target {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedLog.class);

  /** The log behind the manifest is looked at this often when members may need it. */
  private static final long PURGE_CHECK_MS = 2_000;

  private static final long NO_TERM = -1;

  private final UUID id;
  private final int nodeId;

  private final BooleanSupplier diskFull;
  private final RaftGroup group;

  private final HostRuntime runtime;
  private final RegionTicks ticks;
  private final RegionStore store;
  private final LogRegions regions;
  private final ImageCopy images;
  private final SnapshotInstall install;
  private final LogStart logStart;
  private final LogPurge purge;
  private final LeaderGate gate = new LeaderGate();
  private final LogRetention retention = new LogRetention();
  private final BackgroundWork work = new BackgroundWork();
  private final PendingAnswers answers = new PendingAnswers();
  private final CompletableFuture<Void> firstLead = new CompletableFuture<>();

  /** Why it must be opened again; null while it works. */
  private final AtomicReference<String> outage = new AtomicReference<>();

  /** The gate's term whose first entry has yet to be proposed. */
  private final AtomicLong termToBegin = new AtomicLong(NO_TERM);

  private volatile boolean started;
  private volatile boolean closing;
  private volatile long lastIndexAtStart;
  private volatile String impairment;
  private long purgeCheckAtMs = Long.MIN_VALUE;

  /**
   * Where a log is on this node.
   *
   * @param folder of its own region, or with those that share it inside
   * @param raftFolder of its entries
   * @param full whether its disk takes no more rows
   * @param keptBytes the free space below which that happens
   */
  public record Place(
      UUID id,
      int nodeId,
      Path folder,
      Path raftFolder,
      BooleanSupplier full,
      LongSupplier keptBytes) {}

  /** Opens the stores of the log and its regions. {@link #start} then joins the group. */
  public ReplicatedLog(
      Place place,
      RaftGroup group,
      RegionStores stores,
      RegionOptions options,
      ReplicaContext shared)
      throws IOException {
    this.id = place.id();
    this.nodeId = place.nodeId();

    this.diskFull = place.full();
    this.group = group;

    this.runtime = shared.runtime();
    this.ticks = shared.ticks();
    // The quorum may depend on the copy for a member, but not on that for a new replica.
    LongSupplier keptBytes = () -> group.status().member() ? 0 : place.keptBytes().getAsLong();
    this.images =
        new ImageCopy(
            shared.peers(), shared.corrupt()::holds, shared.merging().files().removed(), keptBytes);
    this.install = new SnapshotInstall(id, this, runtime.clock());
    IncomingImage incoming = stores.incoming(place.folder(), id);
    PeerFiles missing =
        new PeerFiles(
            id,
            shared.peers(),
            this::others,
            (index, node) -> images.copyPast(index, id, node, incoming, Optional.empty()));
    this.store = stores.open(place.folder(), id, missing);
    if (isShared()) {
      this.regions = new SharedRegions(this, place.folder(), stores, options, shared);
    } else {
      LogWriter writer = new OwnLogWriter(id, this::submit, runtime.answers());
      this.regions =
          new OwnRegion(
              new RegionReplica(store, missing, this, writer, options, shared), images, incoming);
    }
    this.logStart = new LogStart(place.raftFolder());
    this.purge =
        new LogPurge(
            this,
            regions,
            place.raftFolder(),
            logStart,
            retention,
            options.keptLogBytesMax(),
            runtime.clock());
  }

  /** Joins the group. See {@link RaftGroup#start}. */
  public void start(List<RegionMember> initialMembers, boolean create) throws IOException {
    logStart.open(durable());
    group.start(this, initialMembers, create);
    lastIndexAtStart = group.status().lastIndex();
    started = true;
  }

  public UUID id() {
    return id;
  }

  private boolean isShared() {
    return store.identity().database().isEmpty();
  }

  @Override
  public String toString() {
    return isShared() ? "Log " + id : "Region " + id + " of " + store.identity().database();
  }

  /** Of the log: its own region's, or one without rows. */
  RegionStore manifest() {
    return store;
  }

  public Path folder() {
    return store.folder().root();
  }

  public RaftGroup group() {
    return group;
  }

  ImageCopy images() {
    return images;
  }

  LeaderGate gate() {
    return gate;
  }

  /** Returns an executor for tasks that must end before the log is opened again. */
  Executor inBackground(Executor executor) {
    return work.on(executor);
  }

  /** Whether all entries that the log had at its start have been applied. */
  boolean replayed() {
    return started && store.image().index() >= lastIndexAtStart;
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
    return regions instanceof SharedRegions sharing ? Optional.of(sharing) : Optional.empty();
  }

  // ---------------------------------------------------------------- what Raft drives

  @Override
  public TermIndex durable() {
    RegionImage durable = store.durable();
    return TermIndex.valueOf(durable.term(), durable.index());
  }

  @Override
  public Optional<TermIndex> beforeLog() {
    return logStart.previous();
  }

  @Override
  public Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
      throws IOException {
    install.notNeeded();
    ticks.applied(entry.getLogData().size());
    return regions.apply(at, entry, proposed);
  }

  @Override
  public void passed(TermIndex at) {
    regions.passed(at);
  }

  @Override
  public void failed(String what, Throwable cause) {
    if (requireReopening(what + ": " + Damage.describe(cause)) && !closing) {
      LOG.error(
          "{} is out of service because {}. It is opened again as soon as possible.",
          this,
          what,
          cause);
    }
  }

  /** Takes the log out of service. Returns false if it was already. */
  boolean requireReopening(String why) {
    boolean first = outage.compareAndSet(null, why);
    gate.close();
    firstLead.complete(null);
    return first;
  }

  /**
   * A log that ends just before the leader's needs the image too, because the leader can only
   * append after an entry whose term it still knows.
   */
  @Override
  public CompletableFuture<Void> needsImage(int leader, TermIndex first) {
    try {
      if (first.getIndex() == 0
          || group.term(first.getIndex()).equals(OptionalLong.of(first.getTerm()))) {
        return CompletableFuture.completedFuture(null);
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    return install.start(leader, inBackground(runtime.copies()));
  }

  @Override
  public void copyAhead(int leader) throws IOException {
    regions.copyAhead(leader);
  }

  @Override
  public void copyAndInstall(int leader) throws IOException {
    regions.copyAndPublish(leader);
    requireReopening("it is installing a copy from DataNode " + leader);
    LOG.info("{}: the copy from DataNode {} is complete", this, leader);
  }

  // ---------------------------------------------------------------- leading

  @Override
  public void ready() {
    termToBegin.set(gate.begin());
    ReplicaContext.execute(runtime.chores(), this::beginTerm);
  }

  /**
   * Once an entry of this term is applied, everything of the terms before is. A rejected one is
   * repeated.
   */
  private void beginTerm() {
    long term = termToBegin.getAndSet(NO_TERM);
    if (term == NO_TERM || !gate.isCurrent(term) || closing) {
      return;
    }
    regions
        .beginTerm()
        .thenAccept(
            result -> {
              if (result instanceof ApplyResult.Applied) {
                gate.open(term);
                firstLead.complete(null);
              } else {
                termToBegin.compareAndSet(NO_TERM, term);
                ticks.soon();
              }
            });
  }

  @Override
  public void lost() {
    gate.shut();
  }

  @Override
  public boolean leads() {
    return gate.isOpen();
  }

  /** Completes when this replica leads for the first time, or is out of service. */
  public CompletableFuture<Void> firstLead() {
    return firstLead;
  }

  @Override
  public boolean awaitLead(long waitMs) throws InterruptedException {
    return gate.await(waitMs);
  }

  @Override
  public OptionalInt leader() {
    return group.leader();
  }

  @Override
  public CompletableFuture<Boolean> readBarrier() {
    if (!gate.isOpen() || group.members().size() == 1) {
      return CompletableFuture.completedFuture(gate.isOpen());
    }
    return answers
        .guard(group.confirmLeader())
        .handleAsync((reply, failure) -> failure == null && gate.isOpen(), runtime.answers());
  }

  /** Appends an entry without effect. Does not wait. */
  public void appendNothing() {
    var unused = regions.appendNothing();
  }

  CompletableFuture<Message> submit(Message message, WritePart part) {
    return answers.guard(group.submit(message, part));
  }

  /** Returns the other members, the leader first. */
  @Override
  public List<Integer> others() {
    int leader = group.leader().orElse(nodeId);
    return group.members().stream()
        .map(RegionMember::nodeId)
        .filter(node -> node != nodeId)
        .sorted(Comparator.comparing(node -> node != leader))
        .toList();
  }

  @Override
  public long slowestCommit() throws IOException {
    return group.slowestCommit();
  }

  /**
   * Rejects the removal of another member while a region here is behind the log. Such a region may
   * still have to fetch received files, and that member may have the only copy.
   *
   * @param remaining the members after the change
   */
  public void checkRemoval(List<RegionMember> remaining) throws StatusException {
    Set<UUID> behind = sharing().map(SharedRegions::behind).orElse(Set.of());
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

  // ---------------------------------------------------------------- its condition

  public RaftStatus status() {
    return outage.get() == null ? group.status() : RaftStatus.CLOSED;
  }

  /** Returns why it must be opened again. */
  public Optional<String> outage() {
    return Optional.ofNullable(outage.get());
  }

  /** Describes the copy from the leader, if one is running or has failed. */
  public Optional<String> copyProgress() {
    return images.progress().or(install::state);
  }

  /** Returns the size of its regions' files, and of those that have arrived from the leader. */
  public long fileBytes() {
    return images.copiedBytes()
        + regions().stream().mapToLong(region -> region.figures().fileBytes()).sum();
  }

  @Override
  public boolean isDiskFull() {
    return diskFull.getAsBoolean();
  }

  /** Returns why some of its regions could not serve all requests if this node led. */
  public Map<UUID, String> impairedRegions() {
    Map<UUID, String> all = new TreeMap<>(regions.failed());
    regions
        .all()
        .forEach(region -> region.impairment().ifPresent(why -> all.putIfAbsent(region.id(), why)));
    return all;
  }

  /** Sets the impairment that {@link #state} reports; null for none. */
  public void reportImpairment(String reason) {
    impairment = reason;
  }

  @Override
  public ReplicaState state() {
    RaftStatus status = status();
    return new ReplicaState(
        id,
        leads(),
        status.term(),
        status.running(),
        group.members(),
        group.formerMembers(),
        Math.max(0, store.image().index()),
        Math.max(0, store.durable().index()),
        outage().orElse(impairment));
  }

  /**
   * Whether it takes part and has applied an entry of the present term: then it has every entry
   * that was committed before that term.
   */
  public boolean caughtUp() {
    RaftStatus status = status();
    return status.member() && status.term() > 0 && store.image().term() == status.term();
  }

  // ---------------------------------------------------------------- the log's length

  /**
   * A member copies the image of a shared log before those of its regions. Each of these prolongs
   * that hold, because the member continues from there.
   */
  @Override
  public DurableImage openImage(RegionStore region, Predicate<String> corrupt) throws IOException {
    long heldIndex = region == store ? region.durable().index() : retention.newestHeld();
    return PinnedSnapshot.open(region, heldIndex, retention, runtime.clock(), corrupt);
  }

  /** Of a shared log: what it is to begin with where the images of its regions are. */
  public DurableImage openImage() throws IOException {
    return openImage(store, name -> false);
  }

  @Override
  public long bytes() {
    return purge.lengthBytes();
  }

  @Override
  public void manifestAdvanced() {
    if (!isShared()) {
      purge.run();
    }
  }

  /** Now and then, on the chores thread. */
  public void tick(long nowMs) {
    beginTerm();
    regions.tick(nowMs);
    if (started && nowMs >= purgeCheckAtMs) {
      purgeCheckAtMs = nowMs + PURGE_CHECK_MS;
      ReplicaContext.execute(inBackground(runtime.flusher()), purge::run);
    }
  }

  // ---------------------------------------------------------------- closing

  boolean isClosing() {
    return closing;
  }

  /** Takes no more writes and waits for no flush: what is committed can be applied quickly. */
  public void beginClose() {
    closing = true;
    gate.close();
    firstLead.complete(null);
    images.cancel();
    regions.all().forEach(RegionReplica::beginClose);
    store.beginClose();
  }

  /**
   * Leaves the group and answers all waiting proposals. May be repeated.
   *
   * @return completes when its background tasks have ended
   */
  public CompletableFuture<Void> stop() throws IOException {
    requireReopening("it is closed");
    beginClose();
    try {
      group.close();
    } finally {
      answers.failAll();
    }
    return work.stop();
  }

  /** Gives running queries some time, because the next opening may delete files that they read. */
  public void awaitReaders(long waitMs) throws InterruptedException {
    long deadlineMs = runtime.clock().nowMs() + waitMs;
    for (RegionReplica region : regions.all()) {
      if (!runtime.await(
          region.store().withoutReaders(), Math.max(0, deadlineMs - runtime.clock().nowMs()))) {
        LOG.warn("Region {}: closed under a reader", region.id());
      }
    }
  }

  /** Closes the stores, after the group has stopped. */
  public void close() {
    beginClose();
    answers.failAll();
    regions.close();
    try {
      store.close();
    } catch (IOException e) {
      LOG.warn("{}: closing the manifest failed", this, e);
    }
  }
}
