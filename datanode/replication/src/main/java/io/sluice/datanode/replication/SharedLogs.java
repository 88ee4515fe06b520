package io.sluice.datanode.replication;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.group.SharedRegions;
import io.sluice.datanode.replication.group.UnusedRegion;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.PeerReplicas;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Regions that share a log begin and end with an entry of it. Thread-safe. */
final class SharedLogs {
  private static final Logger LOG = LoggerFactory.getLogger(SharedLogs.class);
  private static final long ENTRY_MS_MAX = 10_000;
  private static final long LEFT_MS_MAX = 3_000;
  private static final long LEFT_PAUSE_MS = 10;

  private final HostedReplicas replicas;
  private final HostRuntime runtime;
  private volatile Function<UUID, Optional<SharedLogPlace>> places = region -> Optional.empty();

  SharedLogs(HostedReplicas replicas, HostRuntime runtime) {
    this.replicas = replicas;
    this.runtime = runtime;
  }

  void findBy(Function<UUID, Optional<SharedLogPlace>> catalog) {
    places = catalog;
  }

  /** Empty for a region that is unknown or has a log of its own. */
  Optional<UUID> logOf(UUID region) {
    return places.apply(region).map(SharedLogPlace::log);
  }

  /** See {@link LocalRegions#use}. */
  Optional<LocalRegion> use(UUID id) {
    return here(id)
        .or(
            () ->
                places
                    .apply(id)
                    .filter(place -> !place.dropped())
                    .flatMap(place -> begin(id, place)));
  }

  /** See {@link LocalRegions#useToDrop}. */
  Optional<LocalRegion> useToDrop(UUID id) {
    return here(id).or(() -> places.apply(id).flatMap(place -> begin(id, place)));
  }

  /** See {@link LocalRegions#look}. */
  Optional<LocalRegion> look(UUID id) {
    return here(id).or(() -> places.apply(id).flatMap(place -> unused(id, place)));
  }

  private Optional<LocalRegion> here(UUID id) {
    return replicas.region(id).map(region -> region);
  }

  /** It is part of its log when this returns, and will be on all replicas. */
  private Optional<LocalRegion> begin(UUID id, SharedLogPlace place) {
    try {
      await(place.log(), ledRegions(place.log()).begin(id, place.database()));
    } catch (StatusException e) {
      LOG.debug("region {} is not made here now", id, e);
      return Optional.empty();
    }
    return here(id);
  }

  private Optional<LocalRegion> unused(UUID id, SharedLogPlace place) {
    Optional<ReplicatedLog> log = led(place.log());
    // It may have begun since the caller looked for it.
    return log.filter(one -> lacks(one, id))
        .<LocalRegion>map(one -> new UnusedRegion(id, place.database(), one))
        .or(() -> here(id));
  }

  /** Whether its log is here and has no entry of it yet. */
  boolean unwritten(UUID id) {
    return logOf(id).flatMap(replicas::running).filter(log -> lacks(log, id)).isPresent();
  }

  private static boolean lacks(ReplicatedLog log, UUID region) {
    return log.sharing().filter(all -> all.isUnused(region)).isPresent();
  }

  private Optional<ReplicatedLog> led(UUID log) {
    return replicas.running(log).filter(ReplicatedLog::leads);
  }

  private SharedRegions ledRegions(UUID log) throws StatusException {
    return led(log).flatMap(ReplicatedLog::sharing).orElseThrow(() -> RegionHost.notLed(log));
  }

  /**
   * Ends a region on all replicas of its log: at another node than the leader this waits for that.
   *
   * @return false when no region of that id is in a shared log here
   * @throws StatusException also while a log is closed, because it may have the region
   */
  boolean end(UUID id) throws StatusException {
    boolean found = false;
    // The log that a region has left may still have it.
    for (ReplicatedLog log : replicas.running()) {
      SharedRegions sharing = log.sharing().orElse(null);
      if (sharing != null && sharing.exists(id)) {
        await(log.id(), log.leads() ? sharing.end(id) : sharing.ended(id));
        found = true;
      }
    }
    if (found) {
      return true;
    }
    for (UUID log : replicas.ids()) {
      if (!replicas.has(id) && replicas.outage(log).isPresent()) {
        throw RegionHost.notLed(log);
      }
    }
    return false;
  }

  /** See {@link LocalRegions#end}. */
  void end(UUID id, UUID log) throws StatusException {
    await(log, ledRegions(log).end(id));
  }

  /**
   * See {@link LocalRegions#beginSplit}. Unused regions begin first, so that all have a directory.
   */
  void beginSplit(LogSplitOrder split) throws StatusException {
    SharedRegions sharing = ledRegions(split.log());
    Map<UUID, String> impaired =
        led(split.log()).map(ReplicatedLog::impairedRegions).orElse(Map.of());
    for (UUID id : split.regions().keySet()) {
      if (impaired.containsKey(id)) {
        throw new StatusException(
            StatusCode.INTERNAL_ERROR, "region " + id + ": " + impaired.get(id));
      }
    }
    awaitAll(split, id -> sharing.begin(id, split.regions().get(id)));
    awaitAll(split, sharing::leave);
  }

  private void awaitAll(LogSplitOrder split, Function<UUID, CompletableFuture<ApplyResult>> entry)
      throws StatusException {
    for (CompletableFuture<ApplyResult> each :
        split.regions().keySet().stream().map(entry).toList()) {
      await(split.log(), each);
    }
  }

  /**
   * Waits a limited time until the regions have left here too and are durable, unless the new log
   * exists.
   */
  void awaitLeft(LogSplitOrder split) {
    long pauses = LEFT_MS_MAX / LEFT_PAUSE_MS;
    try {
      while (!replicas.has(split.newLog())
          && pauses-- > 0
          && replicas
              .running(split.log())
              .flatMap(ReplicatedLog::sharing)
              .filter(all -> all.left(split.regions().keySet()).isEmpty())
              .isPresent()) {
        runtime.await(new CompletableFuture<>(), LEFT_PAUSE_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** See {@link LocalRegions#sharing}. */
  PeerReplicas.Sharing sharing(UUID log) throws StatusException {
    return replicas
        .running(log)
        .flatMap(ReplicatedLog::sharing)
        .flatMap(SharedRegions::listing)
        .orElseThrow(() -> RegionHost.notLed(log));
  }

  private void await(UUID log, CompletableFuture<ApplyResult> entry) throws StatusException {
    try {
      if (!runtime.await(entry, ENTRY_MS_MAX)) {
        throw new StatusException(
            StatusCode.WRITE_REJECTED, "log " + log + " took no entry in " + ENTRY_MS_MAX + " ms");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.WRITE_REJECTED, "interrupted while waiting to write", e);
    }
    if (!(entry.join() instanceof ApplyResult.Applied)) {
      throw RegionHost.notLed(log);
    }
  }
}
