package io.sluice.datanode.replication.group;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.core.RegionLives;
import io.sluice.datanode.replication.log.BatchWriter;
import io.sluice.datanode.replication.log.SharedBatch;
import io.sluice.datanode.replication.replica.EntryApplier;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The regions that share a log, on this node. It executes the decisions of {@link RegionLives},
 * whose monitor guards every change of state. One thread applies; everything else is thread-safe.
 */
public final class SharedRegions implements LogRegions {
  private static final Logger LOG = LoggerFactory.getLogger(SharedRegions.class);

  private final ReplicatedLog log;
  private final SharedFolders folders;
  private final BatchWriter batches;
  private final RegionLives lives;
  private final SharedRegionOpener opener;
  private final RegionCatchUp catchUp;
  private final RegionRemoval removal;
  private final SharedLogCopy copy;

  /** The open regions, and those that are behind but have a store. */
  private final Map<UUID, SharedRegion> members = new ConcurrentHashMap<>();

  private final RegionRounds rounds;
  private final Map<UUID, CompletableFuture<ApplyResult>> beginning = new ConcurrentHashMap<>();

  /** Since the log was opened. */
  private final AtomicLong appliedBytes = new AtomicLong();

  /** Used by the chores thread only. */
  private boolean reportedLost;

  SharedRegions(
      ReplicatedLog log,
      Path folder,
      RegionStores stores,
      RegionOptions options,
      ReplicaContext shared)
      throws IOException {
    this.log = log;
    this.folders = new SharedFolders(folder);
    this.batches =
        new BatchWriter(
            message -> log.submit(message, null),
            shared.runtime().answers(),
            () -> shared.features().get().supports(Feature.COMPRESSED_BATCHES));
    this.rounds = new RegionRounds(members, shared.ticks());
    this.lives = new RegionLives(folders.ended());
    this.opener =
        new SharedRegionOpener(log, folders, stores, options, shared, batches, appliedBytes::get);
    this.catchUp = new RegionCatchUp(log, lives, members, rounds, opener, shared.runtime());
    this.removal = new RegionRemoval(log, lives, folders, shared.runtime());
    this.copy = new SharedLogCopy(log, this, folders, stores, shared.peers());
    List<UUID> present = folders.present();
    for (UUID id : folders.lost()) {
      lives.damaged(id, "Its directory " + folders.of(id) + " is missing. " + LogRemedy.of(folder));
    }
    present.forEach(this::open);
  }

  private void open(UUID id) {
    try {
      add(id, opener.open(id, () -> 0));
    } catch (IOException | RuntimeException e) {
      if (Damage.caused(e)) {
        lives.damaged(id, Damage.describe(e));
      } else {
        LOG.warn("{}: region {} cannot be opened yet; the other regions continue", log, id, e);
        lives.notOpened(id, log.durable().getIndex(), Damage.describe(e));
      }
    }
  }

  private void add(UUID id, SharedRegion region) {
    synchronized (lives) {
      members.put(id, region);
      lives.opened(id);
    }
    rounds.changed(id);
  }

  private <T> T ask(Function<RegionLives, T> question) {
    synchronized (lives) {
      return question.apply(lives);
    }
  }

  // ---------------------------------------------------------------- which there are

  @Override
  public Collection<RegionReplica> all() {
    List<RegionReplica> all = new ArrayList<>(members.size());
    members.values().forEach(region -> all.add(region.replica()));
    return all;
  }

  @Override
  public Optional<RegionReplica> find(UUID id) {
    return Optional.ofNullable(members.get(id)).map(SharedRegion::replica);
  }

  /** Returns whether the region has begun and not ended, whether it serves or not. */
  public boolean exists(UUID id) {
    return ask(all -> !all.isUnused(id) && !all.hasEnded(id));
  }

  public boolean isUnused(UUID id) {
    return ask(all -> all.isUnused(id));
  }

  /** Returns the regions that only a copy from another replica is likely to bring back. */
  public Set<UUID> lost() {
    return ask(RegionLives::lost);
  }

  /** Returns the regions that have yet to apply entries which the log has passed. */
  Set<UUID> behind() {
    return ask(RegionLives::behind);
  }

  /** Returns why regions do not serve: they could not be opened, or are behind. */
  @Override
  public Map<UUID, String> failed() {
    return ask(RegionLives::reasons);
  }

  /**
   * Lists the regions for a peer. Returns nothing if one is not open, because the peer would take
   * it for ended.
   */
  public Optional<PeerReplicas.Sharing> listing() {
    synchronized (lives) {
      List<PeerReplicas.SharedRegion> existing = new ArrayList<>();
      for (UUID id : lives.existing()) {
        SharedRegion member = members.get(id);
        if (member == null) {
          return Optional.empty();
        }
        existing.add(
            new PeerReplicas.SharedRegion(
                id, member.replica().database(), member.replica().durableIndex()));
      }
      return Optional.of(new PeerReplicas.Sharing(existing, lives.ended()));
    }
  }

  /** At the leader: begins a region on all replicas, unless it exists or has ended. */
  public CompletableFuture<ApplyResult> begin(UUID id, String database) {
    if (!isUnused(id)) {
      return CompletableFuture.completedFuture(
          exists(id) ? new ApplyResult.Applied(0) : notHere(id));
    }
    // Many may use a new region at once.
    CompletableFuture<ApplyResult> begun =
        beginning.computeIfAbsent(
            id, region -> batches.append(EntryBatch.Item.begin(region, database)));
    begun.whenComplete((result, failure) -> beginning.remove(id, begun));
    return begun.copy();
  }

  /** At the leader: ends a region on all replicas, for good. */
  public CompletableFuture<ApplyResult> end(UUID id) {
    return batches.append(EntryBatch.Item.end(id));
  }

  /** At the leader: seals a region on all replicas, and rejects its later entries. */
  public CompletableFuture<ApplyResult> leave(UUID id) {
    return ask(all -> all.hasLeft(id))
        ? CompletableFuture.completedFuture(new ApplyResult.Applied(0))
        : batches.append(EntryBatch.Item.leave(id));
  }

  /** Returns the regions for their new log, once all of them have left and are durable here. */
  public Optional<LeftRegions> left(Collection<UUID> ids) {
    TermIndex last = TermIndex.valueOf(0, 0);
    List<RegionStore> stores = new ArrayList<>();
    synchronized (lives) {
      for (UUID id : ids) {
        RegionLives.Position at = lives.leftAt(id).orElse(null);
        if (at == null
            || !lives.isOpen(id)
            || members.get(id).replica().durableIndex() < at.index()) {
          return Optional.empty();
        }
        stores.add(members.get(id).replica().store());
        last = at.index() > last.getIndex() ? TermIndex.valueOf(at.term(), at.index()) : last;
      }
    }
    return Optional.of(new LeftRegions(last, stores));
  }

  /** Completes when the region has ended here. */
  public CompletableFuture<ApplyResult> ended(UUID id) {
    return removal.whenEnded(id);
  }

  @Override
  public CompletableFuture<ApplyResult> beginTerm() {
    // One that is behind may need a staged file for an entry that it has yet to read.
    members.forEach(
        (id, member) -> {
          if (ask(all -> all.isOpen(id))) {
            member.replica().goLive();
          }
        });
    return appendNothing();
  }

  @Override
  public CompletableFuture<ApplyResult> appendNothing() {
    return batches.appendNothing();
  }

  // ---------------------------------------------------------------- applying

  @Override
  public Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
      throws IOException {
    List<SharedBatch.Entry> entries = entries(entry.getLogData().asReadOnlyByteBuffer(), proposed);
    ApplyResult[] results = new ApplyResult[entries.size()];
    Map<UUID, List<Integer>> byRegion = new LinkedHashMap<>();
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      EntryBatch.Item item = entries.get(i).item();
      bytes += item.lengthBytes();
      byRegion.computeIfAbsent(item.region(), region -> new ArrayList<>(1)).add(i);
    }
    for (Map.Entry<UUID, List<Integer>> each : byRegion.entrySet()) {
      List<Integer> places = each.getValue();
      List<ApplyResult> of = apply(at, each.getKey(), places.stream().map(entries::get).toList());
      for (int i = 0; i < places.size(); i++) {
        results[places.get(i)] = of.get(i);
      }
    }
    appliedBytes.addAndGet(bytes);
    passed(at);
    return new SharedBatch.Results(List.of(results));
  }

  private static List<SharedBatch.Entry> entries(ByteBuffer bytes, Object proposed)
      throws IOException {
    return proposed instanceof SharedBatch batch
        ? batch.entries()
        : EntryBatch.decode(bytes).stream().map(item -> new SharedBatch.Entry(item, null)).toList();
  }

  /** What is durable of the log as a whole has no rows: it is passed as soon as it is applied. */
  @Override
  public void passed(TermIndex at) {
    log.manifest().passed(at.getTerm(), at.getIndex());
  }

  private List<ApplyResult> apply(TermIndex at, UUID id, List<SharedBatch.Entry> entries)
      throws IOException {
    EntryBatch.Item first = entries.get(0).item();
    return switch (first.kind()) {
      case BEGIN -> List.of(applyBegin(id, first.database(), at.getIndex()));
      case END -> List.of(applyEnd(id, at.getIndex()));
      case ENTRY -> applyEntries(id, at, entries);
      case LEAVE -> List.of(applyLeave(id, at, entries));
    };
  }

  private ApplyResult applyBegin(UUID id, String database, long index) {
    RegionLives.Effect effect = ask(all -> all.begin(id));
    if (effect == RegionLives.Effect.CREATE) {
      try {
        opener.create(id, database);
        SharedRegion region = opener.open(id, () -> 0);
        region.replica().goLive();
        add(id, region);
      } catch (IOException | RuntimeException e) {
        LOG.warn(
            "Region {} of {} cannot be created yet; the other regions continue", id, database, e);
        synchronized (lives) {
          lives.notCreated(id, database, index, "it cannot be created yet: " + Damage.describe(e));
        }
      }
    }
    return effect == RegionLives.Effect.REJECT ? notHere(id) : new ApplyResult.Applied(index);
  }

  /** Ends a region. The log stays from {@code index} on until its directory is gone. */
  ApplyResult applyEnd(UUID id, long index) {
    SharedRegion member;
    synchronized (lives) {
      member = members.remove(id);
      removal.end(id, index, Optional.ofNullable(member).map(SharedRegion::replica));
    }
    return new ApplyResult.Applied(index);
  }

  private ApplyResult applyLeave(UUID id, TermIndex at, List<SharedBatch.Entry> seal)
      throws IOException {
    applyEntries(id, at, seal);
    synchronized (lives) {
      if (!lives.leave(id, new RegionLives.Position(at.getTerm(), at.getIndex()))) {
        return notHere(id);
      }
      find(id).ifPresent(RegionReplica::leave);
    }
    return new ApplyResult.Applied(at.getIndex());
  }

  private List<ApplyResult> applyEntries(UUID id, TermIndex at, List<SharedBatch.Entry> entries)
      throws IOException {
    SharedRegion member =
        ask(
            all ->
                all.entry(id, at.getIndex()) == RegionLives.Effect.APPLY ? members.get(id) : null);
    if (member == null) {
      return Collections.nCopies(entries.size(), notHere(id));
    }
    if (member.contains(at)) {
      return Collections.nCopies(entries.size(), new ApplyResult.Applied(at.getIndex()));
    }
    long needed = Math.min(at.getIndex(), member.replica().firstPending());
    try {
      return member.apply(
          at,
          entries.stream().map(one -> EntryApplier.Logged.of(one.item(), one.proposed())).toList());
    } catch (IOException | RuntimeException | Error e) {
      if (log.isClosing()) {
        throw e;
      }
      LOG.warn(
          "Region {} of {} cannot apply log entry {} now; it does not serve until it can",
          id,
          member.replica().database(),
          at.getIndex(),
          e);
      member.replica().serve(false);
      synchronized (lives) {
        lives.fellBehind(
            id,
            needed,
            at.getIndex(),
            "log entry " + at.getIndex() + " cannot be applied: " + Damage.describe(e));
      }
      return Collections.nCopies(entries.size(), notHere(id));
    } finally {
      rounds.changed(id);
    }
  }

  private ApplyResult notHere(UUID id) {
    String why = failed().get(id);
    return new ApplyResult.Unavailable(
        StatusCode.REGION_NOT_HERE,
        why == null ? "region " + id + " is not here (any more)" : "region " + id + ": " + why);
  }

  // ---------------------------------------------------------------- in the background

  @Override
  public void tick(long nowMs) {
    if (log.isStarted()) {
      catchUp.tick(nowMs);
      removal.tick(nowMs);
      reportLost();
    }
    rounds.tick(nowMs);
  }

  /** A deleted region may look damaged too, until the entry that ended it has been replayed. */
  private void reportLost() {
    if (!reportedLost && log.replayed()) {
      reportedLost = true;
      Map<UUID, String> reasons = failed();
      lost()
          .forEach(
              id ->
                  LOG.error(
                      "{}: region {} is unavailable; the other regions continue. {}",
                      log,
                      id,
                      reasons.get(id)));
    }
  }

  /** Advances the log's manifest as far as no region needs the log, if that frees a segment. */
  @Override
  public void passDurably(List<LogRetention.Closed> segments) throws IOException {
    RegionStore manifest = log.manifest();
    long durable = manifest.durable().index();
    // Read first: what is applied later comes after it.
    long applied = manifest.image().index();
    long index;
    Map<UUID, Long> existing = new HashMap<>();
    Set<UUID> ended;
    synchronized (lives) {
      long needed = lives.firstNeeded(durable);
      for (SharedRegion member : members.values()) {
        needed = Math.min(needed, member.replica().firstPending());
      }
      index = Math.min(applied, needed - 1);
    }
    if (segments.stream().noneMatch(file -> durable < file.last() && file.last() <= index)) {
      return;
    }
    synchronized (lives) {
      lives
          .existing()
          .forEach(
              id ->
                  existing.put(
                      id,
                      find(id).map(RegionReplica::durableIndex).orElse(folders.flushedIndex(id))));
      ended = lives.ended();
    }
    folders.record(existing, ended);
    manifest.passDurably(log.group().term(index).orElseThrow(), index);
  }

  @Override
  public void copyAhead(int leader) throws IOException {
    copy.copyChanged(leader);
  }

  @Override
  public void copyAndPublish(int leader) throws IOException {
    copy.copyAndPublish(leader);
  }

  @Override
  public void close() {
    all().forEach(RegionReplica::close);
    removal.close();
  }
}
