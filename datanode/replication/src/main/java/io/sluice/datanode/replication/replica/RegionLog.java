package io.sluice.datanode.replication.replica;

import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The log that has a region's entries, its own or shared, as the region needs it. Thread-safe. */
public interface RegionLog {
  boolean leads();

  /** Waits until this node leads it, at most {@code waitMs}; false when it does not. */
  boolean awaitLead(long waitMs) throws InterruptedException;

  /** Node id of the leader as last heard of; empty when none is known. */
  OptionalInt leader();

  /**
   * Completes once it is known whether this node leads still; if so, everything acknowledged
   * anywhere before this call is applied here.
   */
  CompletableFuture<Boolean> readBarrier();

  /** Whether its group's server has started. */
  boolean isStarted();

  ReplicaState state();

  /** Nodes that hold the log besides this one. */
  List<Integer> others();

  /** What every other member has committed, as far as is known. */
  long slowestCommit() throws IOException;

  long bytes();

  /** Returns whether it is on a disk that is nearly full, of a node that has several. */
  boolean isDiskFull();

  /**
   * Opens the image of one of its regions, and retains the log while a peer copies it.
   *
   * @param corrupt names of files that are left out
   */
  DurableImage openImage(RegionStore region, Predicate<String> corrupt) throws IOException;

  /** The region's manifest has come further. On the flusher. */
  void manifestAdvanced();
}
