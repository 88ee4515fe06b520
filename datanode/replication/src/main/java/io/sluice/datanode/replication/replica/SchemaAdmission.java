package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Source;
import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SchemaGrowth;
import io.sluice.storage.region.image.SchemaShare;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.SchemaMemory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides at a leader whether an entry may add to the schema. The entry must fit on this node and
 * on the region's followers, which have to apply whatever the leader appends. What a pipe brings
 * must also fit into its sender's {@link SchemaShare}.
 *
 * <p>While series are being created, each follower is asked for its free memory in the background.
 * A write never waits for the answer. Thread-safe.
 */
public final class SchemaAdmission {
  static final long REFRESH_MS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(SchemaAdmission.class);

  private final SchemaMemory local;
  private final Supplier<Stream<RegionImage>> images;
  private final PeerReplicas peers;
  private final Executor calls;
  private final MonotonicClock clock;
  private final Map<Integer, Follower> followers = new ConcurrentHashMap<>();

  /**
   * Creates the admission for all leaders on one node.
   *
   * @param images of all replicas on this node
   * @param calls runs blocking calls to other nodes; may reject them
   */
  public SchemaAdmission(
      SchemaMemory local,
      Supplier<Stream<RegionImage>> images,
      PeerReplicas peers,
      Executor calls,
      MonotonicClock clock) {
    this.images = images;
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
  void reserve(LogEntry entry, SchemaGrowth growth, List<Integer> followerIds)
      throws StatusException {
    List<Follower> replicas = followers(followerIds);
    // When a flood has filled this node too, its pipe must still be able to omit the excess.
    long overdraftBytes = entry instanceof LogEntry.AwaitRoom ? local.limitBytes() / 2 : 0;
    for (Follower follower : replicas) {
      if (growth.heapBytes() - overdraftBytes > follower.freeBytes.get()) {
        throw SchemaMemory.limitReached("DataNode " + follower.nodeId);
      }
    }
    Optional<UUID> sender = senderOf(entry);
    if (sender.isPresent() && growth.sharedBytes() > 0) {
      requireShare(sender.get(), growth.sharedBytes(), freeBytes(replicas));
    }
    local.reserve(growth, overdraftBytes);
    replicas.forEach(follower -> follower.freeBytes.addAndGet(-growth.heapBytes()));
  }

  /** Returns the memory that a sending cluster may still take in a region with these followers. */
  long bytesFreeFor(UUID sender, List<Integer> followerIds) {
    return shareLeft(sender, freeBytes(followers(followerIds)));
  }

  private static Optional<UUID> senderOf(LogEntry entry) {
    if (entry instanceof LogEntry.LoadPoints load && !load.route().isHere()) {
      return Optional.of(load.source().clusterId());
    }
    return entry instanceof LogEntry.LoadProperties load && !load.source().equals(Source.LOAD)
        ? Optional.of(load.source().clusterId())
        : Optional.empty();
  }

  private void requireShare(UUID sender, long bytes, long freeBytes) throws StatusException {
    // What the sender holds is counted only if the answer depends on it.
    if (bytes > SchemaShare.room(local.usedBytes(), freeBytes)
        && bytes > shareLeft(sender, freeBytes)) {
      throw new StatusException(
          StatusCode.SERIES_LIMIT,
          "Cannot create new series or tags because the sender has used up its share of the"
              + " receiver's schema memory. Delete series there that you do not need, or raise"
              + " SLUICE_HEAP.");
    }
  }

  private long shareLeft(UUID sender, long freeBytes) {
    long heldBytes = images.get().mapToLong(image -> SchemaShare.heldBy(sender, image)).sum();
    return SchemaShare.room(heldBytes, freeBytes);
  }

  private long freeBytes(List<Follower> replicas) {
    return replicas.stream()
        .mapToLong(follower -> follower.freeBytes.get())
        .reduce(local.freeBytes(), Math::min);
  }

  private List<Follower> followers(List<Integer> ids) {
    List<Follower> replicas =
        ids.stream().map(id -> followers.computeIfAbsent(id, Follower::new)).toList();
    replicas.forEach(Follower::refreshIfDue);
    return replicas;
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
