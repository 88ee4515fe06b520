package io.sluice.datanode.replication.group;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.raft.log.LogEntries;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.replication.log.NewLeaderEntry;
import io.sluice.datanode.replication.replica.EntryApplier;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves everything that can still be read from a damaged Raft log into its regions' files, without
 * Raft. Afterwards all manifests are at the same new index and need nothing from the old log.
 * Repeating it after a crash is safe. See {@code docs/adr/0035-logs-must-match-their-manifests.md}.
 */
public final class LogSalvage {
  private static final Logger LOG = LoggerFactory.getLogger(LogSalvage.class);

  /**
   * The new term and index exceed all known ones by this much, so that they also exceed the lost
   * ones, which a pipe's receiver or another replica may still remember.
   */
  private static final long GAP = 1L << 32;

  private final RegionStores stores;
  private final RegionStore logStore;

  /** Null for a log that belongs to one region. */
  private final SharedFolders folders;

  private final Map<UUID, Region> regions = new HashMap<>();
  private final Set<UUID> ended;
  private long termMax;
  private long indexMax;

  private record Region(RegionStore store, EntryApplier applier, SkippedLoads skipped) {
    Region(RegionStore store, SkippedLoads skipped) {
      this(store, new EntryApplier(), skipped);
    }
  }

  private LogSalvage(RegionStores stores, RegionStore logStore) throws IOException {
    this.stores = stores;
    this.logStore = logStore;
    boolean shared = logStore.identity().database().isEmpty();
    this.folders = shared ? new SharedFolders(logStore.folder().root()) : null;
    this.ended = new HashSet<>(shared ? folders.ended() : Set.of());
  }

  /**
   * Salvages a log. Nothing else may have the log or its regions open.
   *
   * @param folder contains the log's manifest
   * @param log contains the Raft log; it may be missing, and it is not changed
   * @return the term and index of all manifests, where a new log must start
   */
  public static TermIndex run(
      UUID id, Path folder, Path log, RegionStores stores, ClusterFeatures features)
      throws IOException {
    var skipped = new SkippedLoads();
    try (RegionStore logStore = stores.open(folder, id, skipped)) {
      LogSalvage salvage = new LogSalvage(stores, logStore);
      try {
        salvage.openRegions(id, skipped);
        LogEntries.forEach(log, salvage::replay);
        return salvage.flushAll(features);
      } finally {
        for (Region region : salvage.regions.values()) {
          region.store().close();
        }
      }
    }
  }

  private void openRegions(UUID logId, SkippedLoads skipped) throws IOException {
    see(logStore.durable().term(), logStore.durable().index());
    if (folders == null) {
      regions.put(logId, new Region(logStore, skipped));
      return;
    }
    for (UUID id : folders.present()) {
      try {
        open(id);
      } catch (IOException e) {
        throw new RegionRefusedException(
            ("Cannot reset the log because region %s cannot be opened (%s). Restore %s, or move it"
                    + " out of the data directory to give up its data. Then restart the DataNode.")
                .formatted(id, e.getMessage(), folders.of(id)),
            e);
      }
    }
  }

  private void open(UUID id) throws IOException {
    var skipped = new SkippedLoads();
    RegionStore store = stores.open(folders.of(id), id, skipped);
    regions.put(id, new Region(store, skipped));
    see(store.durable().term(), store.durable().index());
  }

  private void see(long term, long index) {
    termMax = Math.max(termMax, term);
    indexMax = Math.max(indexMax, index);
  }

  private void replay(long term, long index, ByteBuffer proto) throws IOException {
    see(term, index);
    LogEntryProto entry = LogEntryProto.parseFrom(proto);
    if (!entry.hasStateMachineLogEntry() || index <= logStore.durable().index()) {
      return;
    }
    TermIndex at = TermIndex.valueOf(term, index);
    StateMachineLogEntryProto content = entry.getStateMachineLogEntry();
    ByteBuffer bytes = content.getLogData().asReadOnlyByteBuffer();
    if (folders == null) {
      EntryApplier.Logged logged = new EntryApplier.Logged(bytes, null, OwnRegion.part(content));
      apply(logStore.identity().regionId(), at, List.of(logged));
    } else {
      replayBatch(at, EntryBatch.decode(bytes));
    }
  }

  private void replayBatch(TermIndex at, List<EntryBatch.Item> items) throws IOException {
    Map<UUID, List<EntryApplier.Logged>> byRegion = new LinkedHashMap<>();
    for (EntryBatch.Item item : items) {
      UUID id = item.region();
      if (item.kind() == EntryBatch.Kind.ENTRY) {
        byRegion
            .computeIfAbsent(id, region -> new ArrayList<>())
            .add(EntryApplier.Logged.of(item, null));
      } else if (item.kind() == EntryBatch.Kind.BEGIN
          && !regions.containsKey(id)
          && !ended.contains(id)) {
        stores.create(folders.of(id), id, item.database());
        open(id);
      } else if (item.kind() == EntryBatch.Kind.END) {
        ended.add(id);
        Region region = regions.remove(id);
        if (region != null) {
          region.store().close();
        }
        folders.remove(id);
      }
    }
    for (Map.Entry<UUID, List<EntryApplier.Logged>> each : byRegion.entrySet()) {
      apply(each.getKey(), at, each.getValue());
    }
  }

  private void apply(UUID id, TermIndex at, List<EntryApplier.Logged> entries) throws IOException {
    Region region = regions.get(id);
    if (region == null || at.getIndex() <= region.store().image().index()) {
      return;
    }
    try {
      for (EntryApplier.Logged entry : entries) {
        region.skipped().replayed(at.getIndex(), entry.bytes());
      }
      region.applier().apply(region.store(), at, entries);
    } catch (IOException e) {
      LOG.warn("Region {}: the reset skips log entry {}: {}", id, at.getIndex(), e.getMessage());
    }
    flush(region.store());
  }

  private TermIndex flushAll(ClusterFeatures features) throws IOException {
    TermIndex end = TermIndex.valueOf(termMax + GAP, indexMax + GAP);
    Map<UUID, Long> flushed = new HashMap<>();
    for (Map.Entry<UUID, Region> each : regions.entrySet()) {
      RegionStore store = each.getValue().store();
      RegionImage image = store.image();
      // The new epoch tells a pipe's receiver that the history differs from here on.
      store.apply(end.getTerm(), Math.max(0, image.index()) + 1, NewLeaderEntry.draw(), null);
      Optional<Loss> loss = each.getValue().skipped().loss(image);
      if (loss.isPresent() && features.supports(Feature.REMOVAL_RECORDS)) {
        Removals removals = Removals.of(loss.get().foundAt(WallClock.SYSTEM.nowMs()));
        store.apply(end.getTerm(), end.getIndex() - 1, new LogEntry.RecordRemovals(removals), null);
      }
      store.apply(end.getTerm(), end.getIndex(), new LogEntry.Seal(), null);
      flush(store);
      flushed.put(each.getKey(), end.getIndex());
    }
    if (folders != null) {
      folders.record(flushed, ended);
      logStore.passDurably(end.getTerm(), end.getIndex());
    }
    return end;
  }

  /** Makes all closed ranges durable. */
  static void flush(RegionStore store) throws IOException {
    boolean flushed = store.flushNext();
    while (flushed) {
      flushed = store.flushNext();
    }
  }
}
