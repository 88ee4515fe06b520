package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.core.RegionLives;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.ApplyResult;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the directories of ended regions in the background, and tries again until they are gone.
 * The monitor of {@link RegionLives} guards its state.
 */
final class RegionRemoval {
  private static final Logger LOG = LoggerFactory.getLogger(RegionRemoval.class);
  private static final long READERS_WAIT_MS = 5_000;
  private static final long RETRY_MS = 2_000;

  private final ReplicatedLog log;
  private final RegionLives lives;
  private final SharedFolders folders;
  private final HostRuntime runtime;

  /** Replicas of ended regions that queries may still read. */
  private final Map<UUID, RegionReplica> closing = new ConcurrentHashMap<>();

  private final Map<UUID, CompletableFuture<ApplyResult>> waiting = new HashMap<>();
  private final AtomicBoolean working = new AtomicBoolean();
  private volatile long notBeforeMs = Long.MIN_VALUE;

  RegionRemoval(ReplicatedLog log, RegionLives lives, SharedFolders folders, HostRuntime runtime) {
    this.log = log;
    this.lives = lives;
    this.folders = folders;
    this.runtime = runtime;
  }

  /** Ends a region, without waiting for its readers or for the disk. */
  void end(UUID id, long index, Optional<RegionReplica> replica) {
    synchronized (lives) {
      lives.end(id, index);
      if (replica.isPresent()) {
        replica.get().beginClose();
        closing.put(id, replica.get());
      }
      Optional.ofNullable(waiting.remove(id))
          .ifPresent(one -> one.complete(new ApplyResult.Applied(index)));
    }
  }

  CompletableFuture<ApplyResult> whenEnded(UUID id) {
    synchronized (lives) {
      return lives.hasEnded(id)
          ? CompletableFuture.completedFuture(new ApplyResult.Applied(0))
          : waiting.computeIfAbsent(id, first -> new CompletableFuture<>()).copy();
    }
  }

  void tick(long nowMs) {
    Set<UUID> due;
    synchronized (lives) {
      due = lives.toRemove();
    }
    if (!due.isEmpty() && nowMs >= notBeforeMs && working.compareAndSet(false, true)) {
      ReplicaContext.execute(log.inBackground(runtime.mergers()), () -> removeAll(due));
    }
  }

  private void removeAll(Set<UUID> regions) {
    try {
      for (UUID id : regions) {
        remove(id);
      }
    } catch (IOException e) {
      notBeforeMs = runtime.clock().nowMs() + RETRY_MS;
      LOG.warn(
          "{}: the files of a deleted region cannot be removed yet: {}", log, Damage.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      working.set(false);
    }
  }

  private void remove(UUID id) throws IOException, InterruptedException {
    RegionReplica replica = closing.get(id);
    if (replica != null) {
      if (!runtime.await(replica.store().withoutReaders(), READERS_WAIT_MS)) {
        LOG.warn("Region {}: removed under a reader", id);
      }
      replica.close();
      closing.remove(id);
    }
    log.images()
        .exclusively(
            id,
            () -> {
              folders.removeEnded(id);
              return null;
            });
    synchronized (lives) {
      lives.removed(id);
    }
  }

  /** The next opening of the log removes what is left. */
  void close() {
    closing.values().forEach(RegionReplica::close);
  }
}
