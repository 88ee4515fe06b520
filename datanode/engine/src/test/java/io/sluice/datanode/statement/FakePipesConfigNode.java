package io.sluice.datanode.statement;

import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.ClusterStateResp;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.CreatePipeReq;
import io.sluice.common.rpc.CreatePipeSinkReq;
import io.sluice.common.rpc.NodeState;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSelectionInfo;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.PrivilegesReq;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.rpc.ReceiptResp;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.ReplicaStatus;
import io.sluice.common.rpc.ReplicaView;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.rpc.VariablesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.PipeScope;
import io.sluice.datanode.membership.FakeConfigNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A {@link FakeConfigNode} with pipes and sinks, which refuses the same statements as the real one.
 */
public final class FakePipesConfigNode extends FakeConfigNode {
  private final Set<Receipt> receipts = ConcurrentHashMap.newKeySet();

  /** Whether it is of an older release, which cannot create databases with a TTL. */
  boolean olderRelease;

  boolean refusesTtl;

  /** The DataNode that is being removed; 0 for none. */
  int leaving;

  public final List<String> changes = new ArrayList<>();
  private static final Status OK = new Status(StatusCode.SUCCESS, "");

  public PipeSinkChange sinkOptions;
  public final List<PipeSinkInfo> sinks = new ArrayList<>();
  public final List<PipeInfo> pipes = new ArrayList<>();
  public final Map<String, ContinuousQueryInfo> continuousQueries = new LinkedHashMap<>();
  public final Map<String, String> variables = new LinkedHashMap<>();
  public List<PipeDetail> details = List.of();
  public int reloads;
  public List<String> takeRestart = List.of();
  public List<String> ignoredSettings = List.of();

  /** The pipe that is being created; null when none is. */
  public String creating;

  private final FakeCluster cluster;

  FakePipesConfigNode(FakeCluster cluster) {
    super("of statements");
    this.cluster = cluster;
  }

  @Override
  public Status createDatabase(CreateDatabaseReq req) {
    if (!cluster.create(req.getName())) {
      return new Status(501, req.getName() + " has already been created as database");
    }
    if (req.isSetTtlMs() && !olderRelease) {
      cluster.setTtl(req.getName(), req.getTtlMs());
    }
    return OK;
  }

  @Override
  public Status deleteDatabases(List<String> names, boolean force) {
    cluster.drop(names);
    return OK;
  }

  @Override
  public Status setTtl(String pattern, long ttlMs) {
    if (refusesTtl) {
      return new Status(StatusCode.EXECUTE_ERROR, "not now");
    }
    return cluster.setTtl(pattern, ttlMs)
        ? OK
        : new Status(StatusCode.DATABASE_NOT_EXIST, "Path [" + pattern + "] does not exist");
  }

  @Override
  public Status removeDataNode(int id) {
    return changed("remove DataNode " + id, id);
  }

  @Override
  public Status removeConfigNode(int id) {
    return changed("remove ConfigNode " + id, id);
  }

  @Override
  public Status extendRegion(int region, int toNode) {
    return changed("extend " + region + " to " + toNode, region);
  }

  @Override
  public Status removeRegionReplica(int region, int fromNode) {
    return changed("remove " + region + " from " + fromNode, region);
  }

  @Override
  public Status migrateRegion(int region, int fromNode, int toNode) {
    return changed("migrate " + region + " from " + fromNode + " to " + toNode, region);
  }

  /** Number 9 does not exist. */
  private Status changed(String what, int number) {
    if (number == 9) {
      return new Status(301, "9 does not exist");
    }
    changes.add(what);
    return OK;
  }

  @Override
  public Status createPipeSink(CreatePipeSinkReq req) {
    if (has(sinks, sink -> sink.getName().equals(req.getName()))) {
      return new Status(1106, "PIPESINK [" + req.getName() + "] already exists in IoTDB.");
    }
    PipeSinkInfo sink =
        new PipeSinkInfo(
            req.getName(), req.getType(), req.getHost(), req.getPort(), FakeCluster.NOW_MS);
    sinkOptions = req.getOptions();
    if (sinkOptions != null) {
      sink.setUser(sinkOptions.getUser());
      sink.setLinkAttributes(
          LinkAttributes.NONE.with(new LinkAttributes(sinkOptions.getLinkAttributes())).texts());
      sink.setPasswordKept(sinkOptions.isSetPassword());
      sink.setCompression(sinkOptions.getCompression());
      if (sinkOptions.isTls()) {
        sink.setTrustStore(sinkOptions.isSetTrustStore() ? sinkOptions.getTrustStore() : "");
      }
      if (sinkOptions.isSetRateLimitBytesPerSecond()) {
        sink.setRateLimitBytesPerSecond(sinkOptions.getRateLimitBytesPerSecond());
      }
    }
    sinks.add(sink);
    return OK;
  }

  @Override
  public Status dropPipeSink(String name) {
    return sinks.removeIf(sink -> sink.getName().equals(name))
        ? OK
        : new Status(1106, "PIPESINK [" + name + "] does not exist");
  }

  @Override
  public PipeSinksResp getPipeSinks(String name) {
    PipeSinksResp answer = new PipeSinksResp(OK);
    answer.setSinks(new ArrayList<>(sinks));
    return answer;
  }

  @Override
  public Status createPipe(CreatePipeReq req) {
    for (PipeInfo pipe : pipes) {
      if (pipe.getName().equals(req.getName())) {
        return new Status(
            1107,
            "PIPE [%s] is %s, please retry after drop it."
                .formatted(req.getName(), pipe.getStatus()));
      }
    }
    for (PipeSinkInfo sink : sinks) {
      if (sink.getName().equals(req.getSink())) {
        pipes.add(
            new PipeInfo(
                    req.getName(),
                    pipes.size() + 1,
                    sink,
                    FakeCluster.NOW_MS + pipes.size(),
                    req.getStartTimeMs(),
                    req.isSyncDeletions(),
                    PipeStatus.STOP)
                .setScope(req.getScope()));
        return OK;
      }
    }
    return new Status(1107, "PIPESINK [" + req.getSink() + "] does not exist");
  }

  private Status change(String name, PipeStatus status) {
    if (name.equals(creating)) {
      return new Status(1107, "PIPE [" + name + "] has another statement under way, please retry.");
    }
    for (PipeInfo pipe : pipes) {
      if (pipe.getName().equals(name)) {
        pipe.setStatus(status);
        return OK;
      }
    }
    return new Status(1107, "PIPE [" + name + "] does not exist");
  }

  @Override
  public Status startPipe(String name) {
    return change(name, PipeStatus.RUNNING);
  }

  @Override
  public Status stopPipe(String name) {
    return change(name, PipeStatus.STOP);
  }

  @Override
  public Status dropPipe(String name) {
    Status found = change(name, PipeStatus.DROP);
    pipes.removeIf(pipe -> pipe.getStatus() == PipeStatus.DROP && pipe.getName().equals(name));
    return found;
  }

  @Override
  public PipesResp getPipes(String name) {
    PipesResp answer = new PipesResp(OK);
    answer.setPipes(pipes.stream().map(pipe -> new PipeView(pipe, PipeHealth.NORMAL, "")).toList());
    return answer;
  }

  private int regionsOn(int node) {
    return (int)
        cluster.catalog().getRegions().stream()
            .filter(region -> region.getReplicas().contains(node))
            .count();
  }

  @Override
  public ClusterStateResp getClusterState(boolean nodesOnly) {
    ClusterStateResp answer = new ClusterStateResp(OK);
    answer.setCatalog(cluster.catalog());
    answer.setConfigNodes(List.of(new NodeState(0, NodeStatus.RUNNING, "Leader")));
    answer.setDataNodes(
        List.of(
            new NodeState(1, NodeStatus.RUNNING, "").setDataRegions(regionsOn(1)),
            new NodeState(2, leaving == 2 ? NodeStatus.REMOVING : NodeStatus.UNKNOWN, "")
                .setDataRegions(regionsOn(2))));
    List<ReplicaView> replicas = new ArrayList<>();
    for (RegionInfo region : cluster.catalog().getRegions()) {
      for (int id : region.getReplicas()) {
        ReplicaStatus status = id == 1 ? ReplicaStatus.RUNNING : ReplicaStatus.UNKNOWN;
        replicas.add(new ReplicaView(region.getId(), id, status, true));
      }
    }
    answer.setReplicas(replicas);
    return answer;
  }

  @Override
  public VariablesResp getVariables() {
    VariablesResp answer = new VariablesResp(OK);
    answer.setVariables(variables);
    return answer;
  }

  @Override
  public Status lead() {
    return new Status(StatusCode.SUCCESS, "");
  }

  @Override
  public ReceiptResp findReceipt(Receipt receipt) {
    return new ReceiptResp(new Status(StatusCode.SUCCESS, "")).setFound(receipts.contains(receipt));
  }

  @Override
  public Status addReceipt(Receipt receipt) {
    receipts.add(receipt);
    return new Status(StatusCode.SUCCESS, "");
  }

  @Override
  public Status setConfiguration(SetConfigurationReq request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setOwnConfiguration(SetConfigurationReq request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public VariablesResp nodeSettings(int node) {
    return new VariablesResp(new Status(StatusCode.ILLEGAL_PARAMETER, "There is no node " + node));
  }

  @Override
  public Status loadConfiguration() {
    reloads++;
    return new Status(OK).setTakeRestart(takeRestart).setIgnoredSettings(ignoredSettings);
  }

  @Override
  public CatalogResp getCatalog(long knownVersion, boolean changes) {
    CatalogResp answer = new CatalogResp(OK);
    answer.setCatalog(cluster.catalog());
    return answer;
  }

  private static <T> boolean has(List<T> list, Predicate<T> what) {
    return list.stream().anyMatch(what);
  }

  @Override
  public PipeDetailsResp getPipeDetails(String name) {
    for (PipeInfo pipe : pipes) {
      if (pipe.getName().equals(name)) {
        return new PipeDetailsResp(OK).setPipe(pipe).setDetails(details);
      }
    }
    return new PipeDetailsResp(
        new Status(StatusCode.PIPE_ERROR, "PIPE [" + name + "] does not exist"));
  }

  @Override
  public Status alterPipeSink(String name, PipeSinkChange change) {
    sinkOptions = change;
    return OK;
  }

  @Override
  public Status alterPipe(String name, PipeSelectionInfo selection) {
    for (PipeInfo pipe : pipes) {
      if (pipe.getName().equals(name)) {
        PipeScope scope =
            PipeScopeConverter.of(pipe).alteredTo(PipeScopeConverter.selection(selection));
        pipe.setScope(PipeScopeConverter.toWire(scope)).setStartTimeMs(scope.startTimeMs());
      }
    }
    return OK;
  }

  @Override
  public Status createTemplate(TemplateInfo template) {
    return cluster.templates.create(template);
  }

  @Override
  public Status extendTemplate(TemplateInfo added) {
    return cluster.templates.extend(added);
  }

  @Override
  public Status dropTemplate(String name) {
    return cluster.templates.drop(name);
  }

  @Override
  public Status setTemplate(String name, String path) {
    return cluster.templates.set(name, path);
  }

  @Override
  public Status unsetTemplate(String name, String path) {
    return cluster.templates.unset(path);
  }

  @Override
  public Status renewTemplatePaths(List<String> paths) {
    return cluster.templates.renew(paths);
  }

  @Override
  public Status createRole(String name) {
    return changed("create role " + name, 0);
  }

  @Override
  public Status dropRole(String name) {
    return changed("drop role " + name, 0);
  }

  @Override
  public Status grantPrivileges(PrivilegesReq req) {
    return changed("grant " + text(req), 0);
  }

  @Override
  public Status revokePrivileges(PrivilegesReq req) {
    return changed("revoke " + text(req), 0);
  }

  private static String text(PrivilegesReq req) {
    return "%s on %s %s%s"
        .formatted(
            new TreeSet<>(req.getPrivileges()),
            req.getPaths(),
            req.isOfRole() ? "role " : "user ",
            req.getHolder());
  }

  @Override
  public Status grantRole(String role, String user) {
    return changed("grant role " + role + " to " + user, 0);
  }

  @Override
  public Status revokeRole(String role, String user) {
    return changed("revoke role " + role + " from " + user, 0);
  }

  @Override
  public Status createContinuousQuery(ContinuousQueryInfo query, long boundaryMs) {
    continuousQueries.put(query.getName(), query);
    return OK;
  }

  @Override
  public Status dropContinuousQuery(String name) {
    continuousQueries.remove(name);
    return OK;
  }

  @Override
  public ContinuousQueriesResp getContinuousQueries(long knownVersion) {
    return new ContinuousQueriesResp(OK).setQueries(List.copyOf(continuousQueries.values()));
  }

  @Override
  public Status createFunction(String name, String className) {
    cluster.functions.put(name, className);
    return OK;
  }

  @Override
  public Status dropFunction(String name) {
    return cluster.functions.remove(name) == null
        ? new Status(701, "Failed to drop UDF [" + name + "], this UDF has not been created")
        : OK;
  }

  @Override
  public Status createUser(UserInfo user) {
    cluster.users.add(user);
    return new Status(StatusCode.SUCCESS, "");
  }

  @Override
  public Status setPassword(UserInfo user) {
    dropUser(user.getName());
    return createUser(user);
  }

  @Override
  public Status dropUser(String name) {
    cluster.users.removeIf(user -> user.getName().equals(name));
    return new Status(StatusCode.SUCCESS, "");
  }
}
