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

  /** The entries that wait for the first ones of a term. Guarded by this. */
  private final List<Held> held = new ArrayList<>();

  /** Of the log's bytes, when the region's open range began. */
  private volatile long unsealedFrom;

  private record Held(
      EntryEncoder.Prepared entry, WritePart part, CompletableFuture<ApplyResult> result) {}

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
    return begunTerm == gate.term() ? batches.append(region, entry, part) : hold(entry, part);
  }

  /**
   * Appends an entry once the first entries of the term are applied. Ratis rejects those during a
   * transfer of leadership, and may accept the next one if the transfer fails.
   */
  private synchronized CompletableFuture<ApplyResult> hold(
      EntryEncoder.Prepared entry, WritePart part) {
    long term = gate.term();
    if (begunTerm == term) {
      return batches.append(region, entry, part);
    }
    CompletableFuture<ApplyResult> begun = held.isEmpty() ? appendFirstEntries() : null;
    Held waiting = new Held(entry, part, new CompletableFuture<>());
    held.add(waiting);
    if (begun != null) {
      var unused = begun.thenAccept(outcome -> release(term, outcome));
    }
    return waiting.result();
  }

  private CompletableFuture<ApplyResult> appendFirstEntries() {
    RegionImage image = store.get().image();
    CompletableFuture<ApplyResult> all =
        batches.append(
            region, NewLeaderEntry.withNewEpoch(image.index() + 1, features.get()), null);
    if (image.lastDataIndex() == 0) {
      for (LogEntry entry : firstEntries.get()) {
        all =
            all.thenCombine(
                batches.append(region, EntryEncoder.prepareSmall(entry), null),
                LogWriter::together);
      }
    }
    return all;
  }

  private void release(long term, ApplyResult outcome) {
    List<Held> released;
    synchronized (this) {
      released = List.copyOf(held);
      held.clear();
      if (!(outcome instanceof ApplyResult.Unavailable) && term == gate.term()) {
        released.forEach(
            one ->
                batches.append(region, one.entry(), one.part()).thenAccept(one.result()::complete));
        begunTerm = term;
        return;
      }
    }
    released.forEach(one -> one.result().complete(LogWriter.notLed(region)));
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
