package io.sluice.datanode.statement;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.device.NodeReadings;
import io.sluice.common.node.DailyUsage;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.JoinCatalog;
import io.sluice.common.rpc.PathGrant;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.rpc.RoleInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ExpiryTime;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TrustedTime;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.catalog.Expiry;
import io.sluice.datanode.engine.Engine;
import io.sluice.datanode.internal.client.ScrubbedCluster;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.FakeDatabases;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.thrift.TException;

/** A real engine on fake databases and a fake ConfigNode. */
public final class FakeCluster extends FakeDatabases {

  public final FakePipesConfigNode configNode = new FakePipesConfigNode(this);
  public final FakeTemplates templates = new FakeTemplates();
  public final List<ReceivedPipe> received = new ArrayList<>();

  public final List<ScrubbedCluster.Replica> scrubbed = new ArrayList<>();
  public final List<String> scrubs = new ArrayList<>();
  public final List<UserInfo> users = new ArrayList<>();
  public final List<RoleInfo> roles = new ArrayList<>();

  public Path functionJars = Path.of("none");
  public final MeterRegistry meters = new SimpleMeterRegistry();
  public final QueryMemory queryMemory = new QueryMemory(QueryMemory.Options.ofHeap());

  public JoinCatalog joins;
  public int reloads;
  public List<String> takeRestart = List.of();
  private final BackgroundTasks tasks = new BackgroundTasks(1, clock());
  private final RunningQueries running = new RunningQueries(1, clock());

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
        new OnlyDataNode(),
        DefaultStorage.standard(),
        InferredTypes.defaults(),
        new SeriesTypes(this, templates),
        new TemplateDevices(this, new Client(), templates),
        true);
  }

  /** Advances only when a test changes it. */
  public long watchedMs;

  public final NodeReadings readings =
      new NodeReadings(1, TimePrecision.MILLISECOND, () -> watchedMs, () -> watchedMs);

  final FakeSinkProbe sinkProbe = new FakeSinkProbe();

  public Engine engine() {
    return engine(StatementExecutor.Options.defaults(functionJars));
  }

  public Engine engine(StatementExecutor.Options options) {
    return engine(options, this);
  }

  /** Returns an engine that keeps its data in other regions. */
  public Engine engine(StatementExecutor.Options options, ClusterRegions data) {
    return new Engine(
        new StatementExecutor.Ports(
            data,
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
            running,
            new DailyUsage(() -> 0, () -> 0, () -> 0),
            rules -> List.of(),
            (kind, nodes) -> Set.of(),
            List::of),
        options,
        new OnlyDataNode(),
        readings,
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
            new TrustedTime(clock(), MonotonicClock.SYSTEM, 0, ExpiryTime.UNKNOWN, 0)),
        this::features,
        () -> false,
        MonotonicClock.SYSTEM);
  }

  private List<String> reload() {
    reloads++;
    return takeRestart;
  }

  private static WallClock clock() {
    return () -> NOW_MS;
  }

  @Override
  public synchronized Catalog catalog() {
    return templates.into(super.catalog()).setUsers(users).setRoles(roles).setJoins(joins);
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
