package io.sluice.datanode.replication.replica;

import io.sluice.datanode.replication.catchup.PeerFiles;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a replica has on disk and in memory. It is opened anew when the replica becomes what a peer
 * is, or is started again after its group's server has ended. Thread-safe, except that {@link
 * #reopen} and {@link #close} come one at a time.
 */
public final class ReplicaStore {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaStore.class);

  /** Readers of a store that is replaced have this long to finish. */
  private static final long READERS_WAIT_MS = 5_000;

  private final UUID id;
  private final RegionStores.Opening opening;
  private final PeerReplicas peers;
  private final Supplier<List<Integer>> others;
  private volatile PeerFiles missing;
  private volatile RegionStore store;
  private volatile long ingestedBefore;

  /**
   * @param others nodes that hold the region besides this one, the likeliest to answer first
   */
  public ReplicaStore(
      UUID id, RegionStores.Opening opening, PeerReplicas peers, Supplier<List<Integer>> others)
      throws IOException {
    this.id = id;
    this.opening = opening;
    this.peers = peers;
    this.others = others;
    this.missing = newMissing();
    this.store = opening.open(missing);
  }

  private PeerFiles newMissing() {
    return new PeerFiles(id, peers, others, this::incoming);
  }

  /** Where a peer's image goes. */
  public IncomingImage incoming() {
    return new IncomingImage(store.folder().root(), store.identity().clusterId(), id);
  }

  public RegionStore now() {
    return store;
  }

  /** Since the replica was made here, whatever was reopened meanwhile. */
  long ingestedPoints() {
    return ingestedBefore + store.ingestedPoints();
  }

  /** Whoever waits in the store is let go, so that the group's server can end. */
  public void release() {
    missing.close();
    store.beginClose();
  }

  public boolean released() {
    return missing.closed();
  }

  /** Closes the store and opens it as it is on disk. */
  public RegionStore reopen() throws IOException {
    RegionStore old = store;
    missing.close();
    awaitReaders(old);
    old.close();
    ingestedBefore += old.ingestedPoints();
    missing = newMissing();
    store = opening.open(missing);
    return store;
  }

  private void awaitReaders(RegionStore old) {
    try {
      if (!old.awaitReaders(READERS_WAIT_MS)) {
        LOG.warn("Region {}: replaced under a reader", id);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public void close() throws IOException {
    store.close();
  }
}
