package io.sluice.datanode.replication;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.group.SharedRegions;
import io.sluice.datanode.replication.group.UnusedRegion;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Regions that share a log begin and end with an entry of it. Thread-safe. */
final class SharedLogs {
  private static final Logger LOG = LoggerFactory.getLogger(SharedLogs.class);
  private static final long ENTRY_MS_MAX = 10_000;
  private static final long REFRESH_INTERVAL_MS = 5_000;

  private final HostedReplicas replicas;
  private volatile Function<UUID, Optional<SharedLogPlace>> places = region -> Optional.empty();
  private volatile BooleanSupplier refreshCatalog = () -> false;

  /** Used only by the thread that calls {@link #tick}. */
  private long nextRefreshMs = Long.MIN_VALUE;

  SharedLogs(HostedReplicas replicas) {
    this.replicas = replicas;
  }

  void findBy(Function<UUID, Optional<SharedLogPlace>> places, BooleanSupplier refreshCatalog) {
    this.places = places;
    this.refreshCatalog = refreshCatalog;
  }

  /** Empty for a region that is unknown or has a log of its own. */
  Optional<UUID> logOf(UUID region) {
    return places.apply(region).map(SharedLogPlace::log);
  }

  /** See {@link LocalRegions#use}. */
  Optional<LocalRegion> use(UUID id) {
    return here(id).or(() -> begin(id, place -> !place.dropped()));
  }

  /** See {@link LocalRegions#useToDrop}. */
  Optional<LocalRegion> useToDrop(UUID id) {
    return here(id).or(() -> begin(id, place -> true));
  }

  /** See {@link LocalRegions#look}. */
  Optional<LocalRegion> look(UUID id) {
    return here(id).or(() -> places.apply(id).flatMap(place -> unused(id, place)));
  }

  private Optional<LocalRegion> here(UUID id) {
    return replicas.region(id).map(region -> region);
  }

  /** It is part of its log when this returns, and will be on all replicas. */
  private Optional<LocalRegion> begin(UUID id, Predicate<SharedLogPlace> allowed) {
    Optional<SharedRegions> sharing =
        logOf(id)
            .flatMap(this::led)
            .flatMap(ReplicatedLog::sharing)
            .filter(regions -> regions.knowsAllEnds(refreshCatalog));
    // A refresh of the catalog may have removed the region.
    Optional<SharedLogPlace> place = places.apply(id).filter(allowed);
    if (sharing.isEmpty() || place.isEmpty()) {
      return Optional.empty();
    }
    try {
      await(place.get().log(), sharing.get().begin(id, place.get().database()));
    } catch (StatusException e) {
      LOG.debug("region {} is not made here now", id, e);
      return Optional.empty();
    }
    return here(id);
  }

  /** Refreshes the catalog soon after a snapshot, so that a later outage delays no beginning. */
  void tick(long nowMs, Executor background) {
    if (nowMs < nextRefreshMs) {
      return;
    }
    nextRefreshMs = nowMs + REFRESH_INTERVAL_MS;
    replicas.running().stream()
        .flatMap(log -> log.sharing().stream())
        .filter(regions -> !regions.knowsAllEnds(() -> false))
        .forEach(
            regions ->
                ReplicaContext.execute(background, () -> regions.knowsAllEnds(refreshCatalog)));
  }

  private Optional<LocalRegion> unused(UUID id, SharedLogPlace place) {
    return led(place.log())
        .filter(log -> log.sharing().filter(all -> all.failed().containsKey(id)).isEmpty())
        .map(log -> new UnusedRegion(id, place.database(), log));
  }

  /** Whether its log is here and has no entry of it yet. */
  boolean unwritten(UUID id) {
    return here(id).isEmpty()
        && places
            .apply(id)
            .map(place -> replicas.running(place.log()))
            .flatMap(ReplicatedLog::sharing)
            .filter(all -> !all.failed().containsKey(id))
            .isPresent();
  }

  private Optional<ReplicatedLog> led(UUID log) {
    return Optional.ofNullable(replicas.running(log)).filter(ReplicatedLog::leads);
  }

  /**
   * Ends a region on all replicas of its log: at another node than the leader this waits for that.
   *
   * @return false when no region of that id is in a shared log here
   */
  boolean end(UUID id) throws StatusException {
    for (ReplicatedLog log : replicas.running()) {
      SharedRegions sharing = log.sharing().orElse(null);
      if (sharing != null && (log.region(id).isPresent() || sharing.unopened().contains(id))) {
        await(log.id(), log.leads() ? sharing.end(id) : sharing.ended(id));
        return true;
      }
    }
    return false;
  }

  /** See {@link LocalRegions#end}. */
  void end(UUID id, UUID log) throws StatusException {
    await(
        log,
        led(log).flatMap(ReplicatedLog::sharing).orElseThrow(() -> RegionHost.notLed(log)).end(id));
  }

  /**
   * The regions whose entries are in that log.
   *
   * @throws StatusException REGION_NOT_HERE when the log or some regions are not open: a node that
   *     copied the others would take those for ended, and delete its own
   */
  List<LocalRegion> regions(UUID log) throws StatusException {
    ReplicatedLog here = replicas.running(log);
    if (here == null
        || here.sharing().filter(sharing -> !sharing.unopened().isEmpty()).isPresent()) {
      throw RegionHost.notLed(log);
    }
    return List.copyOf(here.regions());
  }

  private static void await(UUID log, CompletableFuture<ApplyResult> entry) throws StatusException {
    try {
      if (entry.get(ENTRY_MS_MAX, TimeUnit.MILLISECONDS) instanceof ApplyResult.Applied) {
        return;
      }
    } catch (TimeoutException e) {
      throw new StatusException(
          StatusCode.WRITE_REJECTED, "log " + log + " took no entry in " + ENTRY_MS_MAX + " ms", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a log's answer is never exceptional", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.WRITE_REJECTED, "interrupted while waiting to write", e);
    }
    throw RegionHost.notLed(log);
  }
}
