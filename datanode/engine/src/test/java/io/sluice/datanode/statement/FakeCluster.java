package io.sluice.datanode.statement;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.SeriesSlot;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.PathGrant;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.RoleInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TrustedTime;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.catalog.Expiry;
import io.sluice.datanode.engine.Engine;
import io.sluice.datanode.internal.client.ScrubbedCluster;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.ParallelCalls;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.running.RunningQueries;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.template.FakeTemplates;
import io.sluice.datanode.template.TemplateDevices;
import io.sluice.datanode.template.Templates;
import io.sluice.datanode.verify.PipeVerifier;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.datanode.write.InferredTypes;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.SeriesTypes;
import io.sluice.storage.read.QueryMemory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.thrift.TException;

/** A cluster of one ConfigNode and two DataNodes in maps; each database has two regions. */
public final class FakeCluster implements ClusterRegions {
  public volatile ClusterFeatures features = ClusterFeatures.ALL;

  public static final long NOW_MS = 1_795_410_145_373L;
  private static final int SLOTS = 10_000;
  private static final int REGIONS_PER_DATABASE = 2;
  private static final ParallelCalls CALLS = new ParallelCalls(3, 3);

  public final FakePipesConfigNode configNode = new FakePipesConfigNode(this);
  public final FakeTemplates templates = new FakeTemplates();
  public final List<ReceivedPipe> received = new ArrayList<>();
  public final Map<String, List<FakeRegionAccess>> databases = new LinkedHashMap<>();
  public final List<ScrubbedCluster.Replica> scrubbed = new ArrayList<>();
  public final List<String> scrubs = new ArrayList<>();
  public final List<UserInfo> users = new ArrayList<>();
  public final List<RoleInfo> roles = new ArrayList<>();

  /** Classes by the names of functions. */
  public final Map<String, String> functions = new TreeMap<>();

  public Path functionJars = Path.of("none");
  public final MeterRegistry meters = new SimpleMeterRegistry();
  public final QueryMemory queryMemory = new QueryMemory(QueryMemory.Options.ofHeap());
  public int refreshes;
  public int reloads;
  public List<String> takeRestart = List.of();
  private final BackgroundTasks tasks = new BackgroundTasks(1, clock());
  private final RunningQueries running = new RunningQueries(1, clock());
  private int regionIds;

  public StatementExecutor executor() {
    return engine().statements();
  }

  /** Returns sessions with generous limits. */
  public Sessions sessions(Credentials credentials) {
    return sessions(credentials, new Sessions.Options(1_000, 600_000), MonotonicClock.SYSTEM);
  }

  public Sessions sessions(
      Credentials credentials, Sessions.Options options, MonotonicClock clock) {
    return engine().sessions(credentials, options, queryMemory, meters, clock);
  }

  /** Returns a writer that checks no privileges. */
  public PointWriter writer() {
    Templates templates = new Templates(this);
    return new PointWriter(
        this,
        DefaultStorage.standard(),
        InferredTypes.defaults(),
        new SeriesTypes(this, templates),
        new TemplateDevices(this, new Client(), templates),
        true);
  }

  final FakeSinkProbe sinkProbe = new FakeSinkProbe();

  public Engine engine() {
    return engine(StatementExecutor.Options.defaults(functionJars));
  }

  public Engine engine(StatementExecutor.Options options) {
    return new Engine(
        new StatementExecutor.Ports(
            this,
            new Client(),
            () -> List.copyOf(received),
            this::reload,
            verifier(),
            sinkProbe,
            (pipe, scope, times, progress) -> {
              throw new StatusException(StatusCode.PIPE_ERROR, "nobody receives here");
            },
            (regions, onlyHere, progress) -> {
              scrubs.add(regions + (onlyHere ? " here" : ""));
              progress.report("all of them");
              return List.copyOf(scrubbed);
            },
            tasks,
            tasks,
            running),
        options,
        clock());
  }

  /** A user with these privileges on one path, besides what it had. */
  public void grant(String user, String path, Privilege... privileges) {
    PathGrant grant = new PathGrant(path, new TreeSet<>());
    for (Privilege privilege : privileges) {
      grant.addToPrivileges(privilege.name());
    }
    UserInfo info =
        users.stream()
            .filter(one -> one.getName().equals(user))
            .findFirst()
            .orElseGet(
                () -> {
                  ByteBuffer none = ByteBuffer.allocate(0);
                  users.add(new UserInfo(user, none, 1, none, none).setGrants(new ArrayList<>()));
                  return users.get(users.size() - 1);
                });
    info.addToGrants(grant);
  }

  private PipeVerifier verifier() {
    return new PipeVerifier(
        (pipe, region, database, alsoAt) -> {
          throw new StatusException(StatusCode.PIPE_ERROR, "nobody receives here");
        },
        (region, parts, without) -> Optional.empty(),
        new Expiry(
            () -> new CatalogIndex(catalog()),
            new TrustedTime(clock(), MonotonicClock.SYSTEM, 0, TrustedTime.UNKNOWN)),
        MonotonicClock.SYSTEM);
  }

  private List<String> reload() {
    reloads++;
    return takeRestart;
  }

  private static WallClock clock() {
    return () -> NOW_MS;
  }

  /** All regions' entries of one kind. */
  public <E> List<E> entries(Class<E> kind) {
    return databases.values().stream()
        .flatMap(List::stream)
        .flatMap(region -> region.entries.stream())
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  public int openScans() {
    return databases.values().stream()
        .flatMap(List::stream)
        .mapToInt(region -> region.openScans.get())
        .sum();
  }

  synchronized boolean create(String database) {
    if (databases.containsKey(database)) {
      return false;
    }
    List<FakeRegionAccess> regions = new ArrayList<>();
    for (int i = 0; i < REGIONS_PER_DATABASE; i++) {
      regions.add(new FakeRegionAccess());
    }
    databases.put(database, regions);
    return true;
  }

  /** TTL by database; databases without one keep their points forever. */
  private final Map<String, Long> ttls = new HashMap<>();

  public synchronized boolean setTtl(String database, long ttlMs) {
    if (ttlMs == 0) {
      ttls.remove(database);
    } else {
      ttls.put(database, ttlMs);
    }
    return databases.containsKey(database);
  }

  synchronized void drop(List<String> names) {
    databases.keySet().removeAll(names);
  }

  @Override
  public synchronized Catalog catalog() {
    regionIds = 0;
    List<DatabaseInfo> infos = new ArrayList<>();
    List<RegionInfo> regions = new ArrayList<>();
    databases.forEach(
        (name, members) -> {
          List<Integer> ids = new ArrayList<>();
          for (FakeRegionAccess region : members) {
            int id = regionIds++;
            ids.add(id);
            regions.add(
                new RegionInfo(id, region.id().toString(), name, List.of(1 + id % 2), NOW_MS));
          }
          DatabaseInfo info = new DatabaseInfo(name, 1, 1, ids, NOW_MS);
          infos.add(ttls.containsKey(name) ? info.setTtlMs(ttls.get(name)) : info);
        });
    return templates
        .into(
            new Catalog(
                1,
                "3f0e4d6a-0000-4000-8000-000000000001",
                "defaultCluster",
                SLOTS,
                List.of(dataNode(1, 6667), dataNode(2, 6669)),
                List.of(
                    new ConfigNodeLocation(
                        0, new Endpoint("127.0.0.1", 10_710), new Endpoint("127.0.0.1", 10_720))),
                infos,
                regions))
        .setUsers(users)
        .setRoles(roles)
        .setFunctions(functions);
  }

  private static DataNodeLocation dataNode(int id, int clientPort) {
    return new DataNodeLocation(
        id,
        new Endpoint("127.0.0.1", clientPort),
        new Endpoint("127.0.0.1", 10_728 + 2 * id),
        new Endpoint("127.0.0.1", 10_758 + 2 * id));
  }

  @Override
  public ClusterFeatures features() {
    return features;
  }

  @Override
  public synchronized List<String> databasesOf(List<PathPattern> patterns) {
    return databases.keySet().stream()
        .filter(
            name ->
                patterns.stream()
                    .anyMatch(pattern -> pattern.couldMatchBelow(PathPattern.split(name))))
        .toList();
  }

  @Override
  public synchronized List<RegionAccess> regions(String database) {
    return List.copyOf(databases.get(database));
  }

  @Override
  public synchronized RegionAccess regionOf(String device) throws StatusException {
    for (Map.Entry<String, List<FakeRegionAccess>> database : databases.entrySet()) {
      if ((device + ".").startsWith(database.getKey() + ".")) {
        return database.getValue().get(SeriesSlot.of(device, SLOTS) % REGIONS_PER_DATABASE);
      }
    }
    throw new StatusException(StatusCode.DATABASE_NOT_EXIST, "no database holds " + device);
  }

  @Override
  public synchronized RegionAccess regionForWriting(String device) throws StatusException {
    try {
      return regionOf(device);
    } catch (StatusException e) {
      create(String.join(".", PathPattern.split(device).subList(0, 2)));
      return regionOf(device);
    }
  }

  @Override
  public synchronized long firstShownMs(String device) {
    return ttls.entrySet().stream()
        .filter(one -> (device + ".").startsWith(one.getKey() + "."))
        .map(one -> NOW_MS - one.getValue())
        .findFirst()
        .orElse(Long.MIN_VALUE);
  }

  @Override
  public <A, B> List<B> each(List<A> all, ParallelCalls.Call<A, B> call) throws StatusException {
    return CALLS.each(all, call);
  }

  @Override
  public void refresh() {
    refreshes++;
  }

  @Override
  public void refreshIfReachable() {
    refresh();
  }

  @Override
  public void refreshForRead(List<PathPattern> patterns) {
    refresh();
  }

  @Override
  public void refreshForDeletion(List<PathPattern> patterns) {
    refresh();
  }

  private final class Client implements ConfigNodeClient {
    @Override
    public <T> T call(Call<T> call) throws StatusException {
      try {
        return call.run(configNode);
      } catch (TException e) {
        throw new StatusException(StatusCode.INTERNAL_ERROR, "no ConfigNode answers", e);
      }
    }

    @Override
    public void close() {}
  }
}
