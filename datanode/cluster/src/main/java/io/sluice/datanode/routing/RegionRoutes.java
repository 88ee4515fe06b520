package io.sluice.datanode.routing;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.repair.Repairs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives access to all regions of the cluster from one DataNode. Thread-safe. */
public final class RegionRoutes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RegionRoutes.class);

  /**
   * Minimum time between two refreshes of the catalog, since many calls may search for a leader at
   * the same time.
   */
  private static final long REFRESH_EVERY_MS = 200;

  private final Local local;
  private final CatalogCache catalog;
  private final Options options;
  private final MonotonicClock clock;
  private final InternalClients<DataNodeService.Client> clients;
  private final Lane executor;
  private final Lane movedWrites;
  private final KnownLeaders leaders;
  private final LeaderProbe probe;
  private final WriteNumbers numbers = new WriteNumbers();
  private final AtomicLong refreshedAtMs;
  private volatile CatalogIndex pruned;

  /**
   * @param connectTimeoutMs for opening a connection to another DataNode
   * @param answerTimeoutMs for one answer of another DataNode
   * @param movedMs how long calls search for a leader that has moved
   * @param pauseMs between two rounds of a search
   * @param suspectMs after this time without an answer the other replicas are asked whether another
   *     one leads
   * @param threads threads for asynchronous calls to other DataNodes
   * @param queuedMax asynchronous calls that wait for a thread; beyond this the caller makes them
   *     itself
   */
  public record Options(
      int connectTimeoutMs,
      int answerTimeoutMs,
      long movedMs,
      long pauseMs,
      long suspectMs,
      int threads,
      int queuedMax) {
    public static final Options DEFAULT = new Options(1_000, 30_000, 10_000, 50, 1_000, 32, 1_024);
  }

  /**
   * The services of this node that routes need.
   *
   * @param disk decides whether writes are accepted
   * @param repairs collects rows that senders bring for corrupt files
   */
  public record Local(
      int nodeId,
      LocalRegions regions,
      RegionReader reader,
      EntryBytes entryBytes,
      DiskSpace disk,
      Repairs repairs) {}

  public RegionRoutes(
      Local local, CatalogCache catalog, Options options, NodeTls tls, MonotonicClock clock) {
    this.local = local;
    this.catalog = catalog;
    this.options = options;
    this.clock = clock;
    this.leaders = new KnownLeaders(options.movedMs(), clock);
    this.refreshedAtMs = new AtomicLong(clock.nowMs() - REFRESH_EVERY_MS);
    this.pruned = catalog.index();
    this.clients =
        new InternalClients<>(
            new DataNodeService.Client.Factory(),
            tls,
            options.connectTimeoutMs(),
            options.answerTimeoutMs());
    this.probe = new LeaderProbe(this, leaders, tls, clock);
    this.executor = Lane.of("region-call", options.threads(), options.queuedMax());
    this.movedWrites = Lane.of("moved-write", options.threads(), Lane.UNLIMITED);
  }

  /** Access to a region; no node is called before it is used. */
  public RegionAccess to(UUID region) {
    return new RoutedRegion(region, this);
  }

  /** A new id for a write to the region, to be used for all its attempts. */
  WriteId newWrite(UUID region) {
    return numbers.next(region);
  }

  ClusterFeatures features() {
    return catalog.features().current();
  }

  int self() {
    return local.nodeId();
  }

  boolean ledHere(UUID region) {
    return local.regions().look(region).filter(LocalRegion::leads).isPresent();
  }

  LocalRegionCall local(UUID region) {
    return new LocalRegionCall(region, local);
  }

  /** Calls to the region's replica on that node. */
  RegionCall replica(UUID region, DataNodeLocation node) {
    if (node.getId() == local.nodeId()) {
      return local(region);
    }
    boolean others = replicas(region).size() > 1;
    return new RemoteRegionCall(
        region,
        node,
        this,
        others ? probe.patience(region, node.getId()) : waitedMs -> false,
        others);
  }

  /**
   * The nodes that hold the region, the likeliest leader first: this node if it leads, the leader
   * that its own replica knows, the last leader, then in the order of the catalog. Nodes that have
   * recently failed come last. Empty when the catalog does not know the region.
   */
  List<DataNodeLocation> likeliestFirst(UUID region) {
    prune();
    List<DataNodeLocation> replicas = replicas(region);
    if (replicas.size() <= 1) {
      return replicas;
    }
    List<Integer> likely = new ArrayList<>();
    if (ledHere(region)) {
      likely.add(local.nodeId());
    }
    local(region).leaderElsewhere().ifPresent(likely::add);
    leaders.leader(region).ifPresent(likely::add);
    Set<DataNodeLocation> order = new LinkedHashSet<>();
    likely.forEach(id -> dataNode(id).ifPresent(order::add));
    order.addAll(replicas);
    List<DataNodeLocation> sorted = new ArrayList<>(order);
    sorted.sort(Comparator.comparing(node -> leaders.isSilent(node.getId())));
    return sorted;
  }

  /** Returns the ID of the DataNode that a call for the region tries first, or -1. */
  public int presumedLeader(UUID region) {
    List<DataNodeLocation> nodes = likeliestFirst(region);
    return nodes.isEmpty() ? -1 : nodes.get(0).getId();
  }

  List<DataNodeLocation> replicas(UUID region) {
    return catalog.index().replicas(region);
  }

  Optional<DataNodeLocation> dataNode(int id) {
    return catalog.index().dataNode(id);
  }

  void leads(UUID region, int node) {
    leaders.leads(region, node);
  }

  void doesNotLead(UUID region, int node, boolean unanswered) {
    leaders.doesNotLead(region, node);
    if (unanswered) {
      leaders.silent(node);
    }
  }

  boolean leaderlessTooLong(UUID region) {
    return leaders.leaderlessTooLong(region);
  }

  /** Forgets regions that are not in the catalog any more. */
  private void prune() {
    CatalogIndex now = catalog.index();
    if (now != pruned) {
      pruned = now;
      leaders.keepOnly(now.regions());
      numbers.keepOnly(now.regions());
    }
  }

  /**
   * Refreshes the catalog, unless that was done just now. If that fails, the present copy is used.
   *
   * @throws StatusException code 500 when the newest catalog does not have the region: it was
   *     dropped
   */
  void refreshCatalog(UUID region) throws StatusException {
    long nowMs = clock.nowMs();
    long before = refreshedAtMs.get();
    if (nowMs - before < REFRESH_EVERY_MS || !refreshedAtMs.compareAndSet(before, nowMs)) {
      return;
    }
    try {
      catalog.refresh();
    } catch (StatusException e) {
      LOG.debug("catalog not refreshed", e);
      return;
    }
    if (catalog.index().place(region).isEmpty()) {
      throw new StatusException(
          StatusCode.DATABASE_NOT_EXIST, "The database of region " + region + " was dropped");
    }
  }

  Options options() {
    return options;
  }

  EntryBytes entryBytes() {
    return local.entryBytes();
  }

  public Executor executor() {
    return executor;
  }

  /** For writes to regions whose leader has moved to another node; accepts any number of tasks. */
  Executor movedWrites() {
    return movedWrites;
  }

  boolean closed() {
    return executor.isShutdown();
  }

  public InternalClients<DataNodeService.Client> clients() {
    return clients;
  }

  @Override
  public void close() {
    executor.shutdownNow();
    movedWrites.shutdownNow();
    probe.close();
    clients.close();
  }
}
