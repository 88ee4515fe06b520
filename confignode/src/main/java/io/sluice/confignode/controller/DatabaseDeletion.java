package io.sluice.confignode.controller;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.controller.CatalogDelivery.Outcome;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.DeletionFence;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs DELETE DATABASE so that no write to the database succeeds after it (ADR 37).
 *
 * <p>A DataNode that cannot reach the ConfigNodes keeps using its catalog, because it cannot tell
 * whether they are down. The regions must therefore reject its writes, which requires a reachable
 * leader for each of them. Thread-safe.
 */
final class DatabaseDeletion {
  /** Leaves time for an election, and for a busy node to answer. */
  private static final long WAIT_MS_MAX = 10_000;

  private static final long POLL_MS = 10;

  private final Supplier<ClusterImage> image;
  private final CatalogBroadcast broadcast;
  private final NodeHealth health;
  private final PendingDropRegions pendingDrops;
  private final RegionEnds ends;
  private final Decisions decisions;
  private final RegionCloser closer;
  private final MonotonicClock clock;
  private final long waitMs;

  /** Asks the DataNodes to close the regions of dropped databases, and waits for a limited time. */
  @FunctionalInterface
  interface RegionCloser {
    void close(Set<String> databases) throws InterruptedException;
  }

  DatabaseDeletion(
      Supplier<ClusterImage> image,
      CatalogBroadcast broadcast,
      NodeHealth health,
      PendingDropRegions pendingDrops,
      RegionEnds ends,
      Decisions decisions,
      RegionCloser closer,
      MonotonicClock clock,
      long callTimeoutMs) {
    this.image = image;
    this.broadcast = broadcast;
    this.health = health;
    this.pendingDrops = pendingDrops;
    this.ends = ends;
    this.decisions = decisions;
    this.closer = closer;
    this.clock = clock;
    this.waitMs = Math.min(WAIT_MS_MAX, callTimeoutMs);
  }

  /**
   * Deletes the databases.
   *
   * @param force whether to accept that an unreachable DataNode may still accept writes to them
   */
  void run(List<String> names, boolean force)
      throws StatusException, NotLeadingException, InterruptedException {
    ClusterImage before = image.get();
    List<Region> regions = regionsOf(before, names);
    List<Region> logs = regions.stream().map(before.databases()::logOf).distinct().toList();
    if (!force) {
      CatalogDelivery probe = broadcast.start();
      requireNone(
          () -> blockingNodes(regions, probe),
          "Nothing was deleted because DataNodes %s do not answer and may still accept writes to the"
              + " database. Reconnect or stop these nodes and try again. If their machines are"
              + " off, use DELETE DATABASE ... FORCE.");
    }
    decisions.decide(new DatabaseCommand.DeleteDatabases(names));
    CatalogDelivery delivery = broadcast.start();
    delivery.awaitLeases();
    closer.close(Set.copyOf(names));
    if (!force) {
      requireNone(
          () -> possibleWriters(regions, logs, delivery),
          "The database was removed from the catalog, but DataNodes %s have not confirmed this. Writes"
              + " that they accept for it are deleted with it. Reconnect or stop these nodes"
              + " before you write to the database again.");
    }
  }

  private static List<Region> regionsOf(ClusterImage now, List<String> names) {
    return names.stream()
        .map(now.databases().databases()::get)
        .filter(Objects::nonNull)
        .flatMap(database -> database.regionIds().stream())
        .map(now.databases().regions()::get)
        .toList();
  }

  private Set<Integer> blockingNodes(List<Region> regions, CatalogDelivery probe) {
    ClusterImage now = image.get();
    return fence(probe)
        .blockingNodes(
            withExistingLog(now, regions),
            region -> health.replicas(now.databases().logOf(region)));
  }

  private Set<Integer> possibleWriters(
      List<Region> regions, List<Region> logs, CatalogDelivery delivery) {
    ClusterImage now = image.get();
    DeletionFence fence = fence(delivery);
    Set<Integer> throughLogs =
        fence.possibleWriters(logs, log -> !DeletionFence.outlivesItsDrop(log, now.databases()));
    return throughLogs.isEmpty()
        ? fence.possibleWriters(withExistingLog(now, regions), region -> isClosed(now, region))
        : throughLogs;
  }

  /** Reads the silent nodes first, so that one which answers meanwhile is not missed. */
  private static DeletionFence fence(CatalogDelivery delivery) {
    Set<Integer> unanswered = delivery.nodes(Outcome.UNANSWERED);
    return new DeletionFence(
        delivery.nodes(Outcome.DELIVERED), delivery.nodes(Outcome.FAILED), unanswered);
  }

  private boolean isClosed(ClusterImage now, Region region) {
    if (!now.databases().regions().containsKey(region.id())) {
      // A node can confirm that it has no such region, and still have it in its catalog.
      return ends.write(now, region);
    }
    return region.phase() == Region.Phase.DRAINING
        ? !region.majority(region.unconfirmed())
            && (region.log() == Region.OWN_LOG || ends.write(now, region))
        : pendingDrops.isClosed(region.id());
  }

  /** Returns the current state of the regions, without those whose log is gone. */
  private static List<Region> withExistingLog(ClusterImage now, List<Region> regions) {
    Map<Integer, Region> current = now.databases().regions();
    return regions.stream()
        .filter(
            region ->
                current.containsKey(region.log() == Region.OWN_LOG ? region.id() : region.log()))
        .map(region -> current.getOrDefault(region.id(), region))
        .toList();
  }

  /** Waits until there are no such nodes, or fails with a message that names them. */
  private void requireNone(Supplier<Set<Integer>> nodes, String message)
      throws StatusException, InterruptedException {
    Backoff backoff = Backoff.within(clock, waitMs, POLL_MS);
    for (Set<Integer> left = nodes.get(); !left.isEmpty(); left = nodes.get()) {
      if (backoff.expired()) {
        throw new StatusException(StatusCode.INTERNAL_ERROR, message.formatted(left));
      }
      backoff.pause();
    }
  }
}
