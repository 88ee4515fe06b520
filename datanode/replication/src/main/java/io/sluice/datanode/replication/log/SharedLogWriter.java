package io.sluice.datanode.replication.log;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.store.RegionStore;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * For one of the regions that share a log. The number of a new leader stands in front of the first
 * entry that it brings to the region, not at the beginning of its term: idle regions cost nothing.
 */
public final class SharedLogWriter implements LogWriter {
  private static final long NO_TERM = -1;

  private final UUID region;
  private final BatchWriter batches;
  private final LeaderGate gate;
  private final Supplier<RegionStore> store;
  private final LongSupplier appliedBytes;
  private final Supplier<ClusterFeatures> features;
  private final Supplier<List<LogEntry>> firstEntries;

  /** What the gate calls the last term in which the region had an entry from here. */
  private final AtomicLong begunTerm = new AtomicLong(NO_TERM);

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
    if (begunTerm.get() != term) {
      begin(term);
    }
    return batches.append(region, entry, part);
  }

  private synchronized void begin(long term) {
    if (begunTerm.get() == term) {
      return;
    }
    RegionImage image = store.get().image();
    List<CompletableFuture<ApplyResult>> results = new ArrayList<>();
    results.add(
        batches.append(
            region, NewLeaderEntry.withNewEpoch(image.index() + 1, features.get()), null));
    if (image.lastDataIndex() == 0) {
      for (LogEntry entry : firstEntries.get()) {
        results.add(batches.append(region, EntryEncoder.prepareSmall(entry), null));
      }
    }
    begunTerm.set(term);
    results.forEach(result -> result.thenAccept(outcome -> beginAgainIfRejected(term, outcome)));
  }

  /** Ratis rejects entries during a transfer of leadership, and the term goes on if that fails. */
  private void beginAgainIfRejected(long term, ApplyResult outcome) {
    if (outcome instanceof ApplyResult.Unavailable) {
      begunTerm.compareAndSet(term, NO_TERM);
    }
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
