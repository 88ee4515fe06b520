package io.sluice.datanode.routing;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.CatalogFreshness;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.catalog.Expiry;
import io.sluice.datanode.catalog.NodeAnnouncement;
import io.sluice.datanode.catalog.PeerCatalogs;
import io.sluice.datanode.membership.ConfigNodeClient;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * Finds regions in this node's copy of the catalog. Refreshes it when something is missing, and
 * creates the database of a first write.
 */
public final class CatalogRegions implements ClusterRegions {
  /** Nodes in the name of a database that is created by a write: root and one more. */
  private static final int DEFAULT_DATABASE_NODES = 2;

  private final CatalogCache cache;
  private final CatalogFreshness freshness;
  private final PeerCatalogs peers;
  private final NodeAnnouncement announcement;
  private final ConfigNodeClient configNode;
  private final Function<UUID, RegionAccess> access;
  private final Expiry expiry;
  private final ParallelCalls calls;

  /** One lock per database being created, so that concurrent first writes create it only once. */
  private final ConcurrentMap<String, Object> creating = new ConcurrentHashMap<>();

  /**
   * @param access gives access to a region by its UUID; called for every look-up, so it must be
   *     fast
   * @param expiry decides which points reads hide
   * @param calls stays the caller's to close
   */
  public CatalogRegions(
      CatalogCache cache,
      CatalogFreshness freshness,
      PeerCatalogs peers,
      NodeAnnouncement announcement,
      ConfigNodeClient configNode,
      Function<UUID, RegionAccess> access,
      Expiry expiry,
      ParallelCalls calls) {
    this.cache = cache;
    this.freshness = freshness;
    this.peers = peers;
    this.announcement = announcement;
    this.configNode = configNode;
    this.access = access;
    this.expiry = expiry;
    this.calls = calls;
  }

  @Override
  public Catalog catalog() {
    return cache.catalog();
  }

  @Override
  public long confirmedMsAgo() {
    return cache.confirmedMsAgo();
  }

  @Override
  public ClusterFeatures features() {
    return cache.features().current();
  }

  @Override
  public List<String> databasesOf(List<PathPattern> patterns) {
    return leased().databasesOf(patterns);
  }

  @Override
  public List<RegionAccess> regions(String database) throws StatusException {
    CatalogIndex.Database found =
        found(index -> index.database(database))
            .orElseThrow(() -> noDatabase("Database " + database + " does not exist"));
    return found.regions().stream().map(region -> unexpired(found, region)).toList();
  }

  @Override
  public Optional<RegionAccess> region(int number) {
    return cache.index().hosted().stream()
        .filter(info -> info.getId() == number)
        .findFirst()
        .map(info -> access.apply(UUID.fromString(info.getUuid())));
  }

  @Override
  public RegionAccess regionOf(String device) throws StatusException {
    return found(
            index ->
                index
                    .databaseOf(device)
                    .map(database -> unexpired(database, index.regionOf(database, device))))
        .orElseThrow(() -> noDatabase("No database contains [" + device + "]"));
  }

  private RegionAccess unexpired(CatalogIndex.Database database, UUID region) {
    RegionAccess whole = access.apply(region);
    DatabaseTtl ttl = expiry.ttl(database.info().getName());
    return ttl.shortestMs() == DatabaseTtl.FOREVER
        ? whole
        : new UnexpiredRegion(whole, ttl, expiry);
  }

  @Override
  public RegionAccess regionForWriting(String device) throws StatusException {
    Optional<UUID> region = regionOf(leased(), device);
    return access.apply(region.isPresent() ? region.get() : regionInNewDatabase(device));
  }

  @Override
  public long firstShownTime(String device) {
    return cache
        .index()
        .databaseOf(device)
        .map(database -> expiry.firstShownTime(database.info().getName(), device))
        .orElse(Long.MIN_VALUE);
  }

  @Override
  public ExpiryCutoffs cutoffs(String database) {
    return expiry.cutoffs(database);
  }

  @Override
  public <A, B> List<B> each(List<A> all, ParallelCalls.Call<A, B> call) throws StatusException {
    return calls.each(all, call);
  }

  @Override
  public void refresh() throws StatusException {
    cache.refresh();
  }

  @Override
  public void refreshIfReachable() {
    freshness.refreshIfReachable();
  }

  @Override
  public void refreshForRead(List<PathPattern> patterns) throws StatusException {
    if (!inKnownDatabases(patterns) && !freshness.refreshIfReachable()) {
      peers.takeLatest();
    }
  }

  @Override
  public void refreshForDeletion(List<PathPattern> patterns) throws StatusException {
    if (patterns.stream().noneMatch(PathPattern::hasWildcard) && inKnownDatabases(patterns)) {
      freshness.refreshIfReachable();
      return;
    }
    try {
      cache.refresh();
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "Nothing was deleted because this DataNode cannot get the current list of databases. Try"
              + " again when a ConfigNode is reachable. "
              + e.getMessage(),
          e);
    }
  }

  @Override
  public void requireAnnounced() throws StatusException {
    announcement.require();
  }

  private boolean inKnownDatabases(List<PathPattern> patterns) {
    return patterns.stream().allMatch(leased()::confinesToOneDatabase);
  }

  /** The catalog without dropped databases; it may lack new ones. */
  private CatalogIndex leased() {
    freshness.renewLease();
    return cache.index();
  }

  private UUID regionInNewDatabase(String device) throws StatusException {
    String database = defaultDatabase(device);
    Object lock = creating.computeIfAbsent(database, name -> new Object());
    try {
      synchronized (lock) {
        Optional<UUID> made = found(index -> regionOf(index, device));
        if (made.isPresent()) {
          return made.get();
        }
        requireAnnounced();
        Status answer =
            configNode.call(leader -> leader.createDatabase(new CreateDatabaseReq(database, true)));
        cache.refresh();
        return regionOf(cache.index(), device).orElseThrow(() -> refusal(database, answer));
      }
    } finally {
      creating.remove(database, lock);
    }
  }

  private static StatusException refusal(String database, Status answer) {
    return answer.getCode() == StatusCode.SUCCESS
        ? noDatabase("Database " + database + " was dropped as soon as it was created")
        : new StatusException(answer.getCode(), answer.getMessage());
  }

  /** Repeats a look-up after refreshing the catalog if it finds nothing at first. */
  private <T> Optional<T> found(Function<CatalogIndex, Optional<T>> lookUp) throws StatusException {
    Optional<T> found = lookUp.apply(leased());
    if (found.isPresent()) {
      return found;
    }
    cache.refresh();
    return lookUp.apply(cache.index());
  }

  private static Optional<UUID> regionOf(CatalogIndex index, String device) {
    return index.databaseOf(device).map(database -> index.regionOf(database, device));
  }

  private static String defaultDatabase(String device) throws StatusException {
    List<String> nodes;
    try {
      nodes = PathPattern.split(device);
    } catch (IllegalArgumentException e) {
      throw new StatusException(StatusCode.ILLEGAL_PATH, e.getMessage(), e);
    }
    if (nodes.size() < DEFAULT_DATABASE_NODES || !nodes.get(0).equals("root")) {
      throw new StatusException(StatusCode.ILLEGAL_PATH, device + " is not a legal path");
    }
    return String.join(".", nodes.subList(0, DEFAULT_DATABASE_NODES));
  }

  private static StatusException noDatabase(String text) {
    return new StatusException(StatusCode.DATABASE_NOT_EXIST, text);
  }
}
