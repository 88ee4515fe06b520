package io.sluice.datanode.replication.log;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.datanode.replication.core.LeaderEpoch;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.replica.FirstEntries;
import io.sluice.storage.region.store.RegionStore;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Appends the entries of one of the regions that share a log. A new leader writes its epoch before
 * its first entry for the region and not at the beginning of its term, so idle regions cost
 * nothing.
 */
public final class SharedLogWriter implements LogWriter {
  private final UUID region;
  private final BatchWriter batches;
  private final LeaderGate gate;
  private final RegionStore store;
  private final LongSupplier appliedBytes;
  private final Supplier<ClusterFeatures> features;
  private final FirstEntries firstEntries;

  private final LeaderEpoch epoch = new LeaderEpoch();

  /** The outcome of the latest epoch. Guarded, like {@link #epoch}, by this. */
  private CompletableFuture<ApplyResult> begun;

  /** Of the log's bytes, when the region's open range began. */
  private volatile long unsealedFrom;

  /**
   * @param appliedBytes of the log so far
   * @param firstEntries written after the epoch if the region has no data yet
   */
  public SharedLogWriter(
      BatchWriter batches,
      LeaderGate gate,
      RegionStore store,
      LongSupplier appliedBytes,
      Supplier<ClusterFeatures> features,
      FirstEntries firstEntries) {
    this.region = store.identity().regionId();
    this.batches = batches;
    this.gate = gate;
    this.store = store;
    this.appliedBytes = appliedBytes;
    this.features = features;
    this.firstEntries = firstEntries;
    this.unsealedFrom = appliedBytes.getAsLong();
  }

  @Override
  public CompletableFuture<ApplyResult> beginEpoch() {
    long term = gate.term();
    if (!gate.isOpen()) {
      return CompletableFuture.completedFuture(LogWriter.notLed(region));
    }
    CompletableFuture<ApplyResult> outcome;
    synchronized (this) {
      if (!epoch.propose(term)) {
        return begun;
      }
      outcome = new CompletableFuture<>();
      begun = outcome;
    }
    var unused = appendFirstEntries().thenAccept(result -> complete(term, outcome, result));
    return outcome;
  }

  private CompletableFuture<ApplyResult> appendFirstEntries() {
    RegionImage image = store.image();
    CompletableFuture<ApplyResult> all =
        batches.append(
            region,
            NewLeaderEntry.withNewEpoch(store.folder(), image.index() + 1, features.get()),
            null);
    if (image.lastDataIndex() == 0) {
      for (LogEntry entry : firstEntries.of(store.identity().database())) {
        all =
            all.thenCombine(
                batches.append(region, EntryEncoder.prepareSmall(entry), null),
                LogWriter::together);
      }
    }
    return all;
  }

  private void complete(long term, CompletableFuture<ApplyResult> outcome, ApplyResult result) {
    synchronized (this) {
      epoch.completed(term, !(result instanceof ApplyResult.Unavailable));
    }
    outcome.complete(result);
  }

  @Override
  public CompletableFuture<ApplyResult> append(EntryEncoder.Prepared entry, WritePart part) {
    return epochHasBegun()
        ? batches.append(region, entry, part)
        : CompletableFuture.completedFuture(LogWriter.notLed(region));
  }

  private synchronized boolean epochHasBegun() {
    return epoch.hasBegun(gate.term());
  }

  /** On the applying thread, before an entry of the region. */
  public void applies() {
    if (!store.unsealed().anything()) {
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
