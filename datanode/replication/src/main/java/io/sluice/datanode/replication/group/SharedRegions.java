package io.sluice.datanode.replication.group;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.log.BatchWriter;
import io.sluice.datanode.replication.log.SharedBatch;
import io.sluice.datanode.replication.raft.GroupLogs;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The regions that share a log, on this node. Each is there from the log entry that begins it to
 * the one that ends it. One thread applies; everything else is thread-safe.
 */
public final class SharedRegions implements LogRegions {
  private static final Logger LOG = LoggerFactory.getLogger(SharedRegions.class);

  private final ReplicatedLog log;
  private final SharedFolders folders;
  private final RegionStores stores;
  private final ReplicaContext shared;
  private final BatchWriter batches;
  private final SharedRegionOpener opener;
  private final Map<UUID, SharedRegion> members = new ConcurrentHashMap<>();
  private final RegionRounds rounds = new RegionRounds(members);

  private final Map<UUID, CompletableFuture<ApplyResult>> beginning = new ConcurrentHashMap<>();

  private final EndedRegions ended = new EndedRegions();

  /** Regions that could not be opened, and why. What the log has of them stays. */
  private final Map<UUID, String> failed = new ConcurrentHashMap<>();

  /** Regions without a directory that have not been logged as errors yet. */
  private final Set<UUID> unreported = ConcurrentHashMap.newKeySet();

  /** Since this node started. */
  private volatile long appliedBytes;

  SharedRegions(
      ReplicatedLog log,
      Path folder,
      RegionStores stores,
      RegionOptions options,
      ReplicaContext shared)
      throws IOException {
    this.log = log;
    this.folders = new SharedFolders(folder, shared.merging().executor());
    this.stores = stores;
    this.shared = shared;
    this.batches = new BatchWriter(log::submit, shared.answers());
    this.opener = new SharedRegionOpener(log, stores, options, shared, batches, () -> appliedBytes);
    openNew();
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

  /** Those that could not be opened. */
  public Set<UUID> unopened() {
    return Set.copyOf(failed.keySet());
  }

  /** Returns the regions that have yet to apply entries which the log has passed. */
  List<UUID> behind() {
    return members.values().stream()
        .filter(SharedRegion::behind)
        .map(member -> member.replica().id())
        .toList();
  }

  /** Why regions take no part: they could not be opened, or are behind. */
  public Map<UUID, String> failed() {
    Map<UUID, String> all = new HashMap<>(failed);
    members.forEach(
        (id, member) -> {
          String why = member.why();
          if (why != null) {
            all.put(id, why);
          }
        });
    return all;
  }

  /**
   * At the log's leader: the region is there when it completes, and will be on every replica of the
   * log. One that has ended does not begin again, though a catalog may name it still.
   */
  public synchronized CompletableFuture<ApplyResult> begin(UUID id, String database) {
    if (members.containsKey(id)) {
      return CompletableFuture.completedFuture(new Applied(0));
    } else if (ended.contains(id)) {
      return CompletableFuture.completedFuture(gone(id));
    }
    // Many may use a new region at once.
    CompletableFuture<ApplyResult> begun =
        beginning.computeIfAbsent(
            id, region -> batches.append(EntryBatch.Item.begin(region, database)));
    begun.whenComplete((result, failure) -> beginning.remove(id, begun));
    return begun.copy();
  }

  /** Returns whether the catalog is recent enough to begin a region; may refresh it and block. */
  public boolean knowsAllEnds(BooleanSupplier refreshCatalog) {
    return ended.complete(refreshCatalog);
  }

  /** At the log's leader: the region is no more when it completes, and its files go. */
  public synchronized CompletableFuture<ApplyResult> end(UUID id) {
    // From now on, so that no beginning can follow the end in the log.
    ended.add(id);
    return batches.append(EntryBatch.Item.end(id));
  }

  /** Elsewhere: completes when the entry is applied that ended the region. */
  public CompletableFuture<ApplyResult> ended(UUID id) {
    SharedRegion member = members.get(id);
    return member == null
        ? CompletableFuture.completedFuture(new Applied(0))
        : member.ended().copy();
  }

  @Override
  public CompletableFuture<ApplyResult> beginTerm() {
    for (SharedRegion member : members.values()) {
      // One that is behind may need a staged file for an entry that it has yet to read.
      if (!member.behind()) {
        member.replica().goLive();
      }
    }
    return batches.beginTerm();
  }

  /** Opens what is on disk and not open; a region that cannot be opened is left out. */
  private void openNew() throws IOException {
    for (UUID id : folders.lost()) {
      failed.put(
          id, "Its directory " + folders.of(id) + " is missing. " + LogRemedy.of(log.folder()));
      unreported.add(id);
    }
    for (UUID id : folders.present()) {
      if (!members.containsKey(id)) {
        try {
          add(id, requireCurrent(opener.open(id, folders.of(id))));
          failed.remove(id);
        } catch (IOException | RuntimeException e) {
          LOG.error("{}: region {} cannot be opened, the others go on without it", log, id, e);
          failed.put(id, e instanceof RegionRefusedException ? e.getMessage() : e.toString());
        }
      }
    }
  }

  /** Rejects a region that lacks entries which the log no longer replays. */
  private SharedRegion requireCurrent(SharedRegion region) throws RegionRefusedException {
    RegionReplica replica = region.replica();
    long flushed = folders.flushedIndex(replica.id());
    if (replica.durableIndex() < Math.min(flushed, log.durable().getIndex())) {
      replica.close();
      throw new RegionRefusedException(
          ("The manifest in %s is at entry %d, but it had already reached entry %d. The directory"
                  + " is older than its log. %s")
              .formatted(
                  folders.of(replica.id()),
                  replica.durableIndex(),
                  flushed,
                  LogRemedy.of(log.folder())));
    }
    return region;
  }

  /**
   * A deleted region has no directory either, and counts as lost until the entry that ended it has
   * been replayed.
   */
  private void reportLost() {
    if (unreported.isEmpty() || !log.replayed()) {
      return;
    }
    for (UUID id : unreported) {
      unreported.remove(id);
      String why = failed.get(id);
      if (why != null) {
        LOG.error("{}: region {} is unavailable; the other regions continue. {}", log, id, why);
      }
    }
  }

  private void add(UUID id, SharedRegion region) {
    members.put(id, region);
    rounds.changed(region);
  }

  // ---------------------------------------------------------------- applying

  @Override
  public Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
      throws IOException {
    ByteBuffer bytes = entry.getLogData().asReadOnlyByteBuffer();
    Message results = apply(at, entries(bytes, proposed));
    passed(at);
    return results;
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

  private Message apply(TermIndex at, List<SharedBatch.Entry> entries) throws IOException {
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
    countBytes(bytes);
    return new SharedBatch.Results(List.of(results));
  }

  /** Only the applying thread does. */
  private void countBytes(long more) {
    long all = appliedBytes + more;
    appliedBytes = all;
  }

  private List<ApplyResult> apply(TermIndex at, UUID id, List<SharedBatch.Entry> entries)
      throws IOException {
    EntryBatch.Item first = entries.get(0).item();
    if (first.kind() == EntryBatch.Kind.BEGIN) {
      return List.of(made(at, id, first.database()));
    } else if (first.kind() == EntryBatch.Kind.END) {
      return List.of(ended(at, id));
    }
    SharedRegion member = members.get(id);
    if (member == null) {
      return Collections.nCopies(entries.size(), gone(id));
    }
    List<ApplyResult> results = member.apply(at, entries, log.closing());
    rounds.changed(member);
    return results;
  }

  private ApplyResult gone(UUID id) {
    String why = failed.get(id);
    return new ApplyResult.Unavailable(
        StatusCode.REGION_NOT_HERE,
        why == null ? "region " + id + " is not here (any more)" : "region " + id + ": " + why);
  }

  private ApplyResult made(TermIndex at, UUID id, String database) throws IOException {
    if (!members.containsKey(id) && !failed.containsKey(id) && !folders.isEnding(id)) {
      stores.create(folders.of(id), id, database);
      add(id, opener.open(id, folders.of(id)));
      members.get(id).replica().goLive();
    }
    return new Applied(at.getIndex());
  }

  private ApplyResult ended(TermIndex at, UUID id) throws IOException {
    ended.add(id);
    failed.remove(id);
    SharedRegion member = members.remove(id);
    folders.end(id, at.getIndex(), member == null ? null : member.replica());
    Applied result = new Applied(at.getIndex());
    if (member != null) {
      member.ended().complete(result);
    }
    return result;
  }

  // ---------------------------------------------------------------- how far the log is needed

  /** The first index that a region here needs, should it be opened again. */
  private long firstPending() {
    // A region that could not be opened may be brought back, and go on from its manifest.
    long first = failed.isEmpty() ? folders.firstEnding() : log.durable().getIndex() + 1;
    for (SharedRegion member : members.values()) {
      first = Math.min(first, member.firstPending());
    }
    return first;
  }

  @Override
  public void tick(long nowMs) {
    if (log.isStarted()) {
      catchUp(nowMs);
      reportLost();
    }
    rounds.tick(nowMs);
  }

  /** Has regions read what they missed, when it is time to. Does not wait. */
  private void catchUp(long nowMs) {
    GroupLogs logs = log.files();
    for (SharedRegion member : rounds.active()) {
      if (member.due(nowMs)) {
        ReplicaContext.execute(shared.copies(), () -> member.catchUp(log.id(), logs, nowMs));
      }
    }
  }

  /**
   * Has the log's manifest follow its regions', when that lets a file of the log go. On the
   * flusher.
   */
  @Override
  public void passDurably() {
    RegionStore manifest = log.manifest();
    GroupLogs logs = log.files();
    // Looked at first: what is applied later stands behind it.
    RegionImage applied = manifest.image();
    long index = Math.min(applied.index(), firstPending() - 1);
    long durable = manifest.durable().index();
    try {
      boolean frees =
          LogRetention.closed(logs.folder(log.id())).stream()
              .anyMatch(file -> durable < file.last() && file.last() <= index);
      if (frees) {
        // Looked at after the index: what began before it is there, or has ended, or has failed.
        Map<UUID, Long> begun = new HashMap<>();
        failed.keySet().forEach(id -> begun.put(id, folders.flushedIndex(id)));
        members.forEach((id, member) -> begun.put(id, member.replica().durableIndex()));
        folders.begun(begun);
        manifest.passDurably(logs.term(log.id(), index), index);
      }
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("{}: how far it is needed could not be written, and will be later", log, e);
    }
  }

  // ---------------------------------------------------------------- becoming what a peer is

  /**
   * Copies the images of all regions that are further there than here, to be put in place by {@link
   * #reopen}. The log's own image was copied before: whatever it does not have, these have.
   */
  @Override
  public void copyFrom(int leader) throws IOException {
    List<PeerReplicas.SharedRegion> there = shared.peers().sharing(log.id(), leader);
    Set<UUID> present = folders.present();
    for (PeerReplicas.SharedRegion region : there) {
      SharedRegion here = members.get(region.id());
      if (here != null && here.replica().durableIndex() >= region.durableIndex()) {
        continue;
      }
      if (!present.contains(region.id())) {
        stores.create(folders.of(region.id()), region.id(), region.database());
      }
      IncomingImage incoming = stores.incoming(folders.of(region.id()), region.id());
      shared.peers().copyImage(region.id(), leader, incoming.begin());
      incoming.publish();
    }
    Map<UUID, Long> begun = new HashMap<>();
    there.forEach(region -> begun.put(region.id(), region.durableIndex()));
    ended.entriesSkipped();
    folders.keepOnly(begun.keySet());
    folders.begun(begun);
  }

  /** As they are on disk, with images that arrived put in place. */
  @Override
  public void reopen() throws IOException {
    Set<UUID> present = folders.present();
    // A region counts as failed until it is open, or a peer that copies would take it for ended.
    Set<UUID> expected = new HashSet<>(folders.lost());
    expected.addAll(present);
    failed.keySet().retainAll(expected);
    for (Map.Entry<UUID, SharedRegion> each : members.entrySet()) {
      if (present.contains(each.getKey())) {
        each.getValue().reopen();
        rounds.changed(each.getValue());
      } else {
        ended(log.durable(), each.getKey());
      }
    }
    openNew();
    batches.reopened();
  }

  @Override
  public void release() {
    members.values().forEach(member -> member.replica().release());
  }
}
