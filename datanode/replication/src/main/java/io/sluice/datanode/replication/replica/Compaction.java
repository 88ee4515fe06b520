package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.read.CorruptFileException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the merges and removals that a region's log orders. At the leader it also proposes the
 * next order, one at a time. Thread-safe; nothing here blocks.
 */
public final class Compaction {
  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);
  private static final long RETRY_MS = 10_000;

  private final UUID id;
  private final Leader leader;
  private final RegionStore store;
  private final Tools tools;
  private final OrderPlanner planner;

  /** On one thread at most: the others are for other regions. */
  private final AtomicBoolean working = new AtomicBoolean();

  private final AtomicBoolean proposing = new AtomicBoolean();

  /** There may be more to do than {@link #work} has seen. */
  private volatile boolean again;

  private volatile long retryAtMs = Long.MIN_VALUE;

  /** Why the last attempt left orders unexecuted; null if it did not. */
  private volatile String failure;

  private volatile boolean closed;

  /**
   * What all replicas of a node share.
   *
   * @param corrupt files that are never merged, so that the damage stays theirs alone
   * @param executor where files are merged
   */
  public record Tools(
      FileTools files,
      Supplier<PipeFloors> floors,
      Supplier<FileExpiry> expiry,
      Supplier<ClusterFeatures> features,
      CorruptFileRegister corrupt,
      Executor executor,
      MonotonicClock clock) {}

  /** The replica as a leader. */
  interface Leader {
    boolean leads();

    /** What every other member has committed, as far as is known. */
    long slowestCommit() throws IOException;

    CompletableFuture<ApplyResult> propose(LogEntry entry);
  }

  Compaction(UUID id, Leader leader, RegionStore store, Tools tools) {
    this.id = id;
    this.leader = leader;
    this.store = store;
    this.tools = tools;
    this.planner = new OrderPlanner(id, tools);
  }

  void close() {
    closed = true;
  }

  /** Returns why pending orders cannot be executed now. */
  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** An entry was applied that may have been an order. */
  void ordered() {
    if (failure == null && store.mergeWaits()) {
      look();
    }
  }

  /** The manifest has come further, or some time has passed. */
  void look() {
    if (tools.files().merger() == null
        || closed
        || !(store.mergeWaits() || (leader.leads() && planner.mayHaveOrder(store)))) {
      return;
    }
    again = true;
    if (!working.compareAndSet(false, true)) {
      return;
    }
    try {
      tools.executor().execute(this::work);
    } catch (RejectedExecutionException e) {
      working.set(false);
      LOG.debug("The host is closing, or has no thread now", e);
    }
  }

  private void work() {
    again = false;
    try {
      workOnce();
    } finally {
      working.set(false);
      if (again) {
        look();
      }
    }
  }

  private void workOnce() {
    try {

      // The files of an order must stay until the log says what it removes.
      if (proposing.get() || begin(planner.amendment(store))) {
        return;
      }
      if (tools.clock().nowMs() >= retryAtMs) {
        store.retryFailedMerges();
      }
      while (store.mergeNext(
          tools.files().merger(), tools.corrupt()::holds, tools.files().removed())) {
        LOG.debug("Region {}: {} files", id, store.durable().files().size());
      }
      setFailure(store.mergesStalled().orElse(null), null);
      if (leader.leads()
          && (store.image().orders().pending().isEmpty() || store.mergesStalled().isPresent())) {
        begin(planner.next(store, Math.min(leader.slowestCommit(), store.durable().index())));
      }
    } catch (SealedFileMerger.CalledOffException e) {
      LOG.debug("Region {}: is closing", id, e);
    } catch (IOException | RuntimeException | Error e) {
      Throwable cause = e instanceof UncheckedIOException unchecked ? unchecked.getCause() : e;
      if (cause instanceof CorruptFileException corrupt) {
        tools.corrupt().suspect(corrupt.path());
      }
      retryAtMs = tools.clock().nowMs() + RETRY_MS;
      setFailure("its files cannot be merged or removed: " + FileTrouble.textOf(cause), cause);
    }
  }

  /** Logs only the beginning of a series of failures. */
  private void setFailure(String reason, Throwable cause) {
    if (failure == null && reason != null && !closed) {
      LOG.warn("Region {}: {}. It keeps trying.", id, reason, cause);
    }
    failure = reason;
  }

  /** Proposes entries, and returns whether there are any. */
  private boolean begin(List<LogEntry> entries) {
    if (entries.isEmpty()) {
      return false;
    }
    CompletableFuture<ApplyResult> proposed = propose(entries);
    proposing.set(true);
    proposed.whenComplete(
        (result, thrown) -> {
          proposing.set(false);
          if (result instanceof ApplyResult.Applied) {
            look();
          }
        });
    return true;
  }

  /**
   * Stops at the first failure. An idle region seals the entries, because they would otherwise keep
   * the log from being purged.
   */
  private CompletableFuture<ApplyResult> propose(List<LogEntry> entries) {
    return leader
        .propose(entries.get(0))
        .thenCompose(
            result -> {
              if (result instanceof ApplyResult.Applied && entries.size() > 1) {
                return propose(entries.subList(1, entries.size()));
              }
              return result instanceof ApplyResult.Applied && !store.unsealed().data()
                  ? leader.propose(new LogEntry.Seal())
                  : CompletableFuture.completedFuture(result);
            });
  }
}
