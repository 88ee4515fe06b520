package io.sluice.datanode.replication.log;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.store.RegionStore;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * For one of the regions that share a log. The number of a new leader stands in front of the first
 * entry that it brings to the region, not at the beginning of its term: idle regions cost nothing.
 */
public final class SharedLogWriter implements LogWriter {
  private final UUID region;
  private final BatchWriter batches;
  private final LeaderGate gate;
  private final Supplier<RegionStore> store;
  private final LongSupplier appliedBytes;
  private final Supplier<ClusterFeatures> features;
  private final Supplier<List<LogEntry>> firstEntries;

  /** What the gate calls the last term in which the region had an entry from here. */
  private volatile long begunTerm = -1;

  /** Of the log's bytes, when the region's open range began. */
  private volatile long unsealedFrom;

  /**
   * @param appliedBytes of the log so far
   * @param firstEntries written after the leader's number if the region has no data yet
   */
  public SharedLogWriter(
      UUID region,
      BatchWriter batches,
      LeaderGate gate,
      Supplier<RegionStore> store,
      LongSupplier appliedBytes,
      Supplier<ClusterFeatures> features,
      Supplier<List<LogEntry>> firstEntries) {
    this.features = features;
    this.firstEntries = firstEntries;
    this.region = region;
    this.batches = batches;
    this.gate = gate;
    this.store = store;
    this.appliedBytes = appliedBytes;
  }

  @Override
  public CompletableFuture<ApplyResult> append(EntryEncoder.Prepared entry, WritePart part) {
    long term = gate.term();
    if (begunTerm != term) {
      begin(term);
    }
    return batches.append(region, entry, part);
  }

  private synchronized void begin(long term) {
    if (begunTerm == term) {
      return;
    }
    RegionImage image = store.get().image();
    batches.append(region, NewLeaderEntry.withNewEpoch(image.index() + 1, features.get()), null);
    if (image.lastDataIndex() == 0) {
      firstEntries
          .get()
          .forEach(entry -> batches.append(region, EntryEncoder.prepareSmall(entry), null));
    }
    begunTerm = term;
  }

  /** On the applying thread, before an entry of the region. */
  public void applies() {
    if (!store.get().unsealed().anything()) {
      unsealedFrom = appliedBytes.getAsLong();
    }
  }

  @Override
  public long unsealedBytes() {
    return appliedBytes.getAsLong() - unsealedFrom;
  }

  @Override
  public void sealed() {
    // The next entry begins a new range, which the log tells.
  }
}
