package io.sluice.datanode.replication.replica;

import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.MemoryBudget;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where ranges end is in the log, so a replica that only follows cannot seal when its node's memory
 * is used up: its leader, who may have memory left, is asked to. Thread-safe.
 */
final class SealRequests {
  private static final Logger LOG = LoggerFactory.getLogger(SealRequests.class);

  private final UUID id;
  private final MemoryBudget memtables;
  private final PeerReplicas peers;
  private final Executor calls;
  private final AtomicBoolean asking = new AtomicBoolean();

  /**
   * @param calls for blocking calls to other nodes; may refuse
   */
  SealRequests(UUID id, MemoryBudget memtables, PeerReplicas peers, Executor calls) {
    this.id = id;
    this.memtables = memtables;
    this.peers = peers;
    this.calls = calls;
  }

  /** Now and then, at a replica that does not lead. */
  void tick(long memtableBytes, OptionalInt leader) {
    if (memtableBytes == 0
        || !memtables.full()
        || leader.isEmpty()
        || !asking.compareAndSet(false, true)) {
      return;
    }
    try {
      calls.execute(() -> ask(leader.getAsInt()));
    } catch (RejectedExecutionException e) {
      asking.set(false);
      LOG.debug("Region {}: too many calls under way", id, e);
    }
  }

  private void ask(int leader) {
    try {
      peers.seal(id, leader);
    } catch (IOException | RuntimeException e) {
      LOG.debug("Region {}: DataNode {} does not seal it", id, leader, e);
    } finally {
      asking.set(false);
    }
  }
}
