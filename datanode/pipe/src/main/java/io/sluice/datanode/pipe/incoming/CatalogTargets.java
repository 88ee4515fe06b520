package io.sluice.datanode.pipe.incoming;

import io.sluice.common.config.HostPort;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.BackupRoundsInfo;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.Source;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.CorruptFiles;
import io.sluice.sync.receiver.port.DatabaseImpossibleException;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.port.TargetDigests;
import io.sluice.sync.receiver.port.TargetHistory;
import io.sluice.sync.receiver.port.TargetProperties;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetRoom;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import io.sluice.sync.receiver.port.TargetUploads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This cluster as a receiver: finds databases in the catalog and reaches regions through their
 * leaders. Thread-safe.
 */
public final class CatalogTargets implements TargetCluster {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** Wildcard addresses, which senders cannot connect to. */
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final TargetCalls calls;
  private final Path scratch;
  private final Function<TimeScale, TargetUploads> uploads;
  private final Supplier<TimeScale> scale;

  /**
   * @param scratch folder for rows that senders bring for corrupt files
   */
  public CatalogTargets(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      MonotonicClock clock,
      Path scratch,
      Function<TimeScale, TargetUploads> uploads) {
    this(
        regions,
        configNode,
        new TargetCalls(clock),
        scratch,
        uploads,
        () -> new TimeScale(regions.precision(), regions.precision()));
  }

  private CatalogTargets(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      TargetCalls calls,
      Path scratch,
      Function<TimeScale, TargetUploads> uploads,
      Supplier<TimeScale> scale) {
    this.uploads = uploads;
    this.scale = scale;
    this.scratch = scratch;
    this.regions = regions;
    this.configNode = configNode;
    this.calls = calls;
  }

  @Override
  public TimePrecision precision() {
    return regions.precision();
  }

  @Override
  public TargetCluster converting(Supplier<TimeScale> senders) {
    return new CatalogTargets(regions, configNode, calls, scratch, uploads, senders);
  }

  @Override
  public UUID clusterId() {
    return UUID.fromString(regions.catalog().getClusterId());
  }

  @Override
  public List<HostPort> clientAddresses() {
    return named(regions.catalog().getDataNodes());
  }

  static List<HostPort> named(List<DataNodeLocation> nodes) {
    return nodes.stream()
        .filter(node -> !WILDCARDS.contains(node.getClient().getHost()))
        .map(node -> new HostPort(node.getClient().getHost(), node.getClient().getPort()))
        .toList();
  }

  @Override
  public TargetDigests digests(UUID sender) {
    return new CatalogDigests(regions, sender, scale.get());
  }

  @Override
  public TargetProperties properties(Source source, String database) {
    return new CatalogProperties(regions, calls, source, database);
  }

  @Override
  public void storeHorizon(String database, UUID sender, Completeness report)
      throws TargetUnavailableException {
    if (!regions.features().supports(Feature.SOURCE_HORIZONS)) {
      return;
    }
    LogEntry entry = LogEntry.ReportHorizon.of(sender, report);
    TargetUnavailableException failure = null;
    for (TargetRegion target : targets(database)) {
      try {
        ((RoutedTarget) target).propose(entry);
      } catch (TargetUnavailableException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public TargetRoom room(String database) {
    return new CatalogRoom(regions, calls, database);
  }

  @Override
  public BackupRounds backups() {
    BackupRoundsInfo rounds = regions.catalog().getBackups();
    return rounds == null || rounds.getHistory().isEmpty()
        ? BackupRounds.NONE
        : new BackupRounds(
            UUID.fromString(rounds.getHistory()), rounds.getBegun(), rounds.getCompleted());
  }

  @Override
  public long retentionTag(String path) {
    Catalog catalog = regions.catalog();
    Stream<Map.Entry<String, Long>> rules =
        Stream.of(catalog.getTtlRules(), catalog.getReceivedTtlRules())
            .filter(Objects::nonNull)
            .flatMap(byPath -> byPath.entrySet().stream());
    Stream<Map.Entry<String, Long>> databases =
        catalog.getDatabases().stream()
            .filter(database -> database.getTtlMs() != DatabaseTtl.FOREVER)
            .map(database -> Map.entry(database.getName() + ".**", database.getTtlMs()));
    String below = path + ".";
    return Stream.concat(rules, databases)
        .filter(
            ttl ->
                ttl.getKey().startsWith(below)
                    || below.regionMatches(0, ttl.getKey(), 0, ttl.getKey().length() - 2))
        .mapToLong(ttl -> KnownSeries.hash(ttl.getKey() + " " + ttl.getValue()))
        .sum();
  }

  @Override
  public boolean mayHaveMissedBackup() {
    return regions.catalog().getDataNodesSize() > 1
        && backups().isScheduled()
        && regions.confirmedMsAgo() > BackupRounds.CONFIRMED_MS_MAX;
  }

  @Override
  public boolean acceptsRows() {
    return regions.features().supports(Feature.STREAMED_ROWS);
  }

  @Override
  public boolean storesCoverages() {
    return regions.features().supports(Feature.DELIVERY_RECORDS);
  }

  @Override
  public boolean acceptsCompactFiles() {
    return regions.features().supports(Feature.COMPACT_FILES);
  }

  @Override
  public TargetHistory history() {
    return new CatalogHistory(regions, scale.get());
  }

  @Override
  public TargetUploads uploads() {
    return uploads.apply(scale.get());
  }

  @Override
  public CorruptFiles corrupt() {
    return new CatalogCorruptFiles(regions, scratch, scale.get());
  }

  @Override
  public String ensureDatabase(String name)
      throws TargetUnavailableException, DatabaseImpossibleException {
    Optional<String> existing;
    try {
      existing = existingDatabase(name);
    } catch (IllegalArgumentException e) {
      throw new DatabaseImpossibleException("database " + name + ": not a legal path");
    }
    if (existing.isPresent()) {
      LOG.info("{} already been created as database", existing.get());
      return existing.get();
    }
    Status answer;
    try (TargetCalls.Call call = calls.begin("the leading ConfigNode")) {
      regions.requireAnnounced();
      answer = configNode.call(leader -> leader.createDatabase(new CreateDatabaseReq(name, true)));
      regions.refresh();
    } catch (StatusException e) {
      throw new TargetUnavailableException("database " + name + ": " + e.getMessage(), e);
    }
    Optional<String> made = holding(name);
    if (made.isPresent()) {
      LOG.info("created database {} as at the sender", made.get());
      return made.get();
    }
    if (answer.getCode() == StatusCode.DATABASE_ALREADY_EXISTS) {
      throw new DatabaseImpossibleException("database " + name + ": " + answer.getMessage());
    }
    throw new TargetUnavailableException("database " + name + ": " + answer.getMessage());
  }

  @Override
  public Optional<String> existingDatabase(String name) throws TargetUnavailableException {
    Optional<String> known = holding(name);
    if (known.isPresent()) {
      return known;
    }
    try (TargetCalls.Call call = calls.begin("the leading ConfigNode")) {
      regions.refresh();
    } catch (StatusException e) {
      throw new TargetUnavailableException("the catalog: " + e.getMessage(), e);
    }
    return holding(name);
  }

  /** The database that equals or contains the given one. */
  private Optional<String> holding(String name) {
    return regions.databasesOf(List.of(PathPattern.parse(name))).stream()
        .filter(database -> name.equals(database) || name.startsWith(database + "."))
        .findFirst();
  }

  @Override
  public List<TargetRegion> targets(String database) throws TargetUnavailableException {
    List<RegionAccess> dealt;
    try {
      dealt = new ArrayList<>(regions.regions(database));
    } catch (StatusException e) {
      throw new TargetUnavailableException("database " + database + ": " + e.getMessage(), e);
    }
    if (dealt.size() > 1) {
      sortById(database, dealt);
    }
    return dealt.stream().<TargetRegion>map(region -> new RoutedTarget(region, calls)).toList();
  }

  private void sortById(String database, List<RegionAccess> dealt)
      throws TargetUnavailableException {
    Catalog catalog = regions.catalog();
    Map<UUID, Integer> ids = new HashMap<>();
    for (RegionInfo region : catalog.getRegions()) {
      ids.put(UUID.fromString(region.getUuid()), region.getId());
    }
    if (!ids.keySet().containsAll(dealt.stream().map(RegionAccess::id).toList())) {
      throw new TargetUnavailableException("database " + database + " is changing");
    }
    dealt.sort(Comparator.comparing(region -> ids.get(region.id())));
  }
}
