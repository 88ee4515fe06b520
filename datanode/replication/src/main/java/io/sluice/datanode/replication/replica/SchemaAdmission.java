package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.image.SchemaGrowth;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.SchemaMemory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides at a leader whether an entry may add to the schema. The entry must fit on this node and
 * on the region's followers, which have to apply whatever the leader appends.
 *
 * <p>While series are being created, each follower is asked for its free memory in the background.
 * A write never waits for the answer. Thread-safe.
 */
public final class SchemaAdmission {
  static final long REFRESH_MS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(SchemaAdmission.class);

  private final SchemaMemory local;
  private final PeerReplicas peers;
  private final Executor calls;
  private final MonotonicClock clock;
  private final Map<Integer, Follower> followers = new ConcurrentHashMap<>();

  /**
   * Creates the admission for all leaders on one node.
   *
   * @param calls runs blocking calls to other nodes; may reject them
   */
  public SchemaAdmission(
      SchemaMemory local, PeerReplicas peers, Executor calls, MonotonicClock clock) {
    this.local = local;
    this.peers = peers;
    this.calls = calls;
    this.clock = clock;
  }

  /**
   * Reserves memory on this node until {@link #release} is called.
   *
   * @throws StatusException if the growth does not fit on one of the nodes
   */
  void reserve(SchemaGrowth growth, List<Integer> followerIds) throws StatusException {
    List<Follower> replicas =
        followerIds.stream().map(id -> followers.computeIfAbsent(id, Follower::new)).toList();
    replicas.forEach(Follower::refreshIfDue);
    for (Follower follower : replicas) {
      if (growth.heapBytes() > follower.freeBytes.get()) {
        throw SchemaMemory.limitReached("DataNode " + follower.nodeId);
      }
    }
    local.reserve(growth);
    replicas.forEach(follower -> follower.freeBytes.addAndGet(-growth.heapBytes()));
  }

  void release(SchemaGrowth growth) {
    local.release(growth);
  }

  private final class Follower {
    private final int nodeId;

    /** Its last answer, less what was admitted since. Unlimited while it does not answer. */
    private final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);

    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile long dueAtMs = Long.MIN_VALUE;

    Follower(int nodeId) {
      this.nodeId = nodeId;
    }

    void refreshIfDue() {
      if (clock.nowMs() < dueAtMs || !asking.compareAndSet(false, true)) {
        return;
      }
      try {
        calls.execute(this::refresh);
      } catch (RejectedExecutionException e) {
        asking.set(false);
        LOG.debug("No thread is free to ask DataNode {} for its schema memory", nodeId, e);
      }
    }

    private void refresh() {
      try {
        freeBytes.set(peers.schemaBytesFree(nodeId));
      } catch (IOException e) {
        // A follower that is down must not stop the others from creating series.
        freeBytes.set(Long.MAX_VALUE);
        LOG.debug("DataNode {} did not report its schema memory", nodeId, e);
      } finally {
        dueAtMs = clock.nowMs() + REFRESH_MS;
        asking.set(false);
      }
    }
  }
}
