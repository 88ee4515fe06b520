package io.sluice.datanode.replication.replica;

import io.sluice.common.config.SmallBox;
import io.sluice.common.file.FileTrouble;
import io.sluice.datanode.replication.log.LogWriter;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a replica's memtable becomes a file: a leader proposes seals in time or when asked, and
 * every replica writes the ranges that have been closed. Thread-safe.
 */
final class Sealing {
  /** The size of all memtables from which a small box seals early. */
  private static final long SMALL_BOX_BYTES = 5 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(Sealing.class);

  private final UUID id;
  private final SealTimer timer;
  private final Proposals proposals;
  private final LogWriter log;
  private final MemoryBudget memtables;
  private final RegionStore store;
  private final Executor flusher;
  private final Executor answers;
  private final Runnable advanced;
  private final DurableWaits waits = new DurableWaits();

  /** One thread does. */
  private final AtomicBoolean flushing = new AtomicBoolean();

  /** There may be more to flush than that thread has seen. */
  private volatile boolean again;

  /** Why the last flush has failed; null if it succeeded. */
  private volatile String failure;

  private volatile boolean closed;

  /**
   * @param answers runs what depends on a flush's outcome
   * @param advanced run on the flusher after the manifest has come further
   */
  Sealing(
      UUID id,
      SealTimer timer,
      Proposals proposals,
      LogWriter log,
      MemoryBudget memtables,
      RegionStore store,
      Executor flusher,
      Executor answers,
      Runnable advanced) {
    this.id = id;
    this.timer = timer;
    this.proposals = proposals;
    this.log = log;
    this.memtables = memtables;
    this.store = store;
    this.flusher = flusher;
    this.answers = answers;
    this.advanced = advanced;
  }

  void close() {
    closed = true;
    waits.close();
  }

  /** Seals what is in memory; completes when it is durable. */
  CompletableFuture<ApplyResult> flush() {
    // A leader that has been deposed and does not know it would find nothing to seal.
    return proposals
        .readBarrier()
        .thenCompose(
            leads -> leads instanceof Applied ? sealed() : CompletableFuture.completedFuture(leads))
        .thenApplyAsync(result -> result, answers);
  }

  private CompletableFuture<ApplyResult> sealed() {
    RegionStore.Unsealed unsealed = store.unsealed();
    Applied lastData = new Applied(store.image().lastDataIndex());
    CompletableFuture<ApplyResult> sealed =
        unsealed.data()
            ? proposals.submit(new LogEntry.Seal())
            : CompletableFuture.completedFuture(new Applied(unsealed.after()));
    return sealed
        .thenCompose(
            result ->
                result instanceof Applied applied
                    ? waits.reached(applied.index())
                    : CompletableFuture.completedFuture(result))
        .thenApply(result -> result instanceof Applied ? lastData : result);
  }

  /** The manifest has come as far as that. */
  void durable(long index) {
    waits.advance(index);
  }

  /** Somebody waits for what is in memory. */
  void soon() {
    timer.soon();
  }

  /** At the leader, now and then: proposes a seal when it is time for one. */
  void tick(long nowMs) {
    RegionStore.Unsealed unsealed = store.unsealed();
    if (timer.due(nowMs, unsealed, log.unsealedBytes(), pressure())) {
      log.sealed();
      proposals.submit(new LogEntry.Seal()).whenComplete((result, failure) -> timer.sealed());
    }
  }

  /** Replaces {@link #tick} at a follower, whose log takes disk space on this node too. */
  void follow(long nowMs) {
    timer.observe(nowMs, store.unsealed());
  }

  private SealTimer.Pressure pressure() {
    if (memtables.full()) {
      return SealTimer.Pressure.FULL;
    }
    if (memtables.nearlyFull()) {
      return SealTimer.Pressure.NEARLY_FULL;
    }
    if (memtables.tight()) {
      return SealTimer.Pressure.TIGHT;
    }
    return SmallBox.ENABLED && memtables.usedBytes() >= SMALL_BOX_BYTES
        ? SealTimer.Pressure.MILD
        : SealTimer.Pressure.NONE;
  }

  /** After an entry that may have closed a range. */
  void rangeClosed() {
    if (store.flushWaits()) {
      try {
        flusher.execute(this::flushWaiting);
      } catch (RejectedExecutionException e) {
        timer.flushFailed();
        LOG.debug("The host is closing, or has no thread now", e);
      }
    }
  }

  /**
   * Makes closed ranges durable, oldest first, unless another thread does already: that one then
   * does these too. When one fails the host tries again later.
   */
  void flushWaiting() {
    again = true;
    while (again && flushing.compareAndSet(false, true)) {
      again = false;
      try {
        flushAll();
      } finally {
        flushing.set(false);
      }
    }
  }

  private void flushAll() {
    try {
      boolean any = false;

      while (store.flushNext()) {
        any = true;
      }
      if (any) {
        advanced.run();
      }
      timer.flushed();
      failure = null;
    } catch (IOException | RuntimeException | Error e) {
      if (!closed) {
        timer.flushFailed();
        if (failure == null) {
          LOG.warn("Region {}: a flush failed and will be tried again", id, e);
        }
        failure = "its rows cannot be written to a file: " + FileTrouble.textOf(e);
      }
    }
  }

  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  boolean retryDue(long nowMs) {
    return timer.retryDue(nowMs);
  }
}
