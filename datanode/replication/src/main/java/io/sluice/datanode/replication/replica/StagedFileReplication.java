package io.sluice.datanode.replication.replica;

import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Has a majority of a region's replicas stage the file of a LoadFile entry before it is proposed: a
 * committed entry's file must not be lost with one node. Thread-safe.
 */
final class StagedFileReplication {
  private static final Logger LOG = LoggerFactory.getLogger(StagedFileReplication.class);

  private final UUID region;
  private final PeerReplicas peers;
  private final HostRuntime runtime;

  StagedFileReplication(UUID region, PeerReplicas peers, HostRuntime runtime) {
    this.region = region;
    this.peers = peers;
    this.runtime = runtime;
  }

  /**
   * Returns when a majority has the file, this node among them: the others stage it at the same
   * time, and whoever is down does not matter, nor keeps a thread that the next file needs.
   *
   * @param others the other members' nodes; nothing is done without any
   * @param waitMs at most this long
   * @return false when no majority has it in time
   */
  boolean toMajority(LogEntry.LoadFile load, List<Integer> others, long waitMs)
      throws InterruptedException {
    int needed = (others.size() + 1) / 2;
    if (needed == 0) {
      return true;
    }
    AtomicInteger missing = new AtomicInteger(needed);
    AtomicInteger spare = new AtomicInteger(others.size() - needed);
    CompletableFuture<Boolean> majority = new CompletableFuture<>();
    Consumer<Boolean> count =
        staged -> {
          if (staged ? missing.decrementAndGet() == 0 : spare.decrementAndGet() < 0) {
            majority.complete(staged);
          }
        };
    for (int node : others) {
      try {
        runtime.copies().execute(() -> count.accept(staged(node, load, () -> !majority.isDone())));
      } catch (RejectedExecutionException e) {
        LOG.debug("Region {}: no thread is free to have a file staged", region, e);
        count.accept(false);
      }
    }
    try {
      return runtime.await(majority, waitMs) && majority.join();
    } finally {
      majority.complete(false);
    }
  }

  private boolean staged(int node, LogEntry.LoadFile load, BooleanSupplier wanted) {
    try {
      peers.stageAt(region, node, load.stagedName(), load.lengthBytes(), load.crc32c(), wanted);
      return true;
    } catch (IOException | RuntimeException | Error e) {
      LOG.atLevel(wanted.getAsBoolean() ? Level.INFO : Level.DEBUG)
          .log(
              "Region {}: DataNode {} does not stage {}: {}",
              region,
              node,
              load.stagedName(),
              e.toString());
      return false;
    }
  }
}
