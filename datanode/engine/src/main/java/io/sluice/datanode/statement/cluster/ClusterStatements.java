package io.sluice.datanode.statement.cluster;

import io.sluice.common.node.DailyUsage;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.ClusterStateResp;
import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.NodeState;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.VariablesResp;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.user.CatalogFunctions;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ClusterStatement;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/**
 * Executes statements about nodes, regions, settings and the version, mostly by asking the leading
 * ConfigNode. Thread-safe.
 */
public final class ClusterStatements {
  /** SHOW VARIABLES lists these first, in this order, as IoTDB does. */
  private static final List<String> VARIABLES =
      List.of(
          "ClusterName",
          "DataReplicationFactor",
          "SchemaReplicationFactor",
          "DataRegionConsensusProtocolClass",
          "SchemaRegionConsensusProtocolClass",
          "ConfigNodeConsensusProtocolClass",
          "TimePartitionInterval",
          "DefaultTTL(ms)",
          "ReadConsistencyLevel",
          "SchemaRegionPerDataNode",
          "DataRegionPerProcessor",
          "SeriesSlotNum",
          "SeriesSlotExecutorClass",
          "DiskSpaceWarningThreshold");

  /** Columns of SHOW TRIGGERS, which is always empty. */
  private static final String[] TRIGGERS = {
    "TriggerName", "Event", "Type", "State", "PathPattern", "ClassName", "NodeID"
  };

  private final ConfigNodeClient configNode;
  private final NodeConfiguration configuration;
  private final ServerVersion version;
  private final DailyUsage usage;
  private final Supplier<List<CollectorInfo>> collectors;
  private final MembershipStatements membership;
  private final FunctionStatements functions;

  public ClusterStatements(
      ConfigNodeClient configNode,
      NodeConfiguration configuration,
      ServerVersion version,
      DailyUsage usage,
      Supplier<List<CollectorInfo>> collectors,
      CatalogFunctions functions) {
    this.configNode = configNode;
    this.configuration = configuration;
    this.version = version;
    this.usage = usage;
    this.collectors = collectors;
    this.membership = new MembershipStatements(configNode);
    this.functions = new FunctionStatements(configNode, functions);
  }

  /** All but FLUSH, SCRUB and SET TIME_ZONE. */
  public StatementResult execute(ClusterStatement statement, ZoneId zone) throws StatusException {
    if (statement instanceof ClusterStatement.LoadConfiguration load) {
      return load(load.local());
    }
    if (MembershipStatements.handles(statement)) {
      return membership.execute(statement);
    }
    if (BackupStatements.handles(statement)) {
      return new BackupStatements(configNode).execute(statement, zone);
    }
    if (BalancerStatements.handles(statement)) {
      return new BalancerStatements(configNode).execute(statement);
    }
    if (statement instanceof ClusterStatement.ShowVersion) {
      return new ResultTable()
          .text("Version", "BuildInfo")
          .row(version.version(), version.build())
          .result();
    }
    if (statement instanceof ClusterStatement.ShowUsage) {
      return usage(usage.recent());
    }
    if (statement instanceof ClusterStatement.ShowCollectors) {
      return CollectorTable.of(collectors.get(), zone);
    }
    if (statement instanceof ClusterStatement.ShowVariables) {
      return variables();
    }
    if (FunctionStatements.handles(statement)) {
      return functions.execute(statement);
    }
    if (statement instanceof ClusterStatement.ShowTriggers) {
      return new ResultTable().text(TRIGGERS).result();
    }
    if (statement instanceof ClusterStatement.ShowExtensions show) {
      return ExtensionTables.of(show.kind()).result();
    }
    if (statement instanceof ClusterStatement.ClearCache) {
      // Nothing to do: caches are limited and never hold outdated data.
      return new StatementResult.Done();
    }
    boolean nodesOnly = !(statement instanceof ClusterStatement.ShowRegions);
    ClusterStateResp state = configNode.call(node -> node.getClusterState(nodesOnly));
    RemoteFailure.check(state.getStatus());
    if (statement instanceof ClusterStatement.ShowCluster show) {
      return show.details() ? clusterDetails(state) : cluster(state);
    }
    if (statement instanceof ClusterStatement.ShowDataNodes) {
      return dataNodes(state);
    }
    if (statement instanceof ClusterStatement.ShowAvailableUrls) {
      return availableUrls(state);
    }
    if (statement instanceof ClusterStatement.ShowConfigNodes) {
      return configNodes(state);
    }
    if (statement instanceof ClusterStatement.ShowRegions show) {
      return RegionTable.of(state, show, zone);
    }
    return new ResultTable().text("ClusterId").row(state.getCatalog().getClusterId()).result();
  }

  /**
   * Answers with rows only when a change needs a restart or a line was ignored, since few clients
   * show the text of a success.
   */
  private StatementResult load(boolean local) throws StatusException {
    List<String> takeRestart;
    List<String> ignored;
    if (local) {
      takeRestart = configuration.reload();
      ignored = configuration.ignored();
    } else {
      Status answer = configNode.call(node -> node.loadConfiguration());
      RemoteFailure.check(answer);
      takeRestart = answer.isSetTakeRestart() ? answer.getTakeRestart() : List.of();
      ignored = answer.isSetIgnoredSettings() ? answer.getIgnoredSettings() : List.of();
    }
    if (!ignored.isEmpty()) {
      ResultTable table = new ResultTable().text("TakesRestart", "Warning");
      takeRestart.forEach(line -> table.row(line, null));
      ignored.forEach(line -> table.row(null, line));
      return table.result();
    }
    if (takeRestart.isEmpty()) {
      return new StatementResult.Done();
    }
    ResultTable table = new ResultTable().text("TakesRestart");
    takeRestart.forEach(table::row);
    return table.result();
  }

  private static StatementResult usage(DailyUsage.Period period) {
    return new ResultTable()
        .columns(
            TSDataType.INT64,
            "DiskBytesPerDay",
            "LinkBytesPerDay",
            "Seconds",
            "DiskBytes",
            "LinkBytes")
        .row(
            period.diskBytesPerDay(),
            period.linkBytesPerDay(),
            period.lengthMs() / 1_000,
            period.diskBytes(),
            period.linkBytes())
        .result();
  }

  private StatementResult variables() throws StatusException {
    VariablesResp answer = configNode.call(node -> node.getVariables());
    RemoteFailure.check(answer.getStatus());
    ResultTable table = new ResultTable().text("Variable", "Value");
    Map<String, String> left = new TreeMap<>(answer.getVariables());
    for (String name : VARIABLES) {
      String value = left.remove(name);
      if (value != null) {
        table.row(name, value);
      }
    }
    left.forEach(table::row);
    return table.result();
  }

  /** In upper case, as IoTDB shows them; a query may spell them either way. */
  /** Lists unreachable nodes too, since clients keep the list to find another node later. */
  private static StatementResult availableUrls(ClusterStateResp state) {
    ResultTable table = new ResultTable().text("RpcAddress").columns(TSDataType.INT32, "RpcPort");
    for (DataNodeLocation node : dataNodesOf(state)) {
      if (!status(state.getDataNodes(), node.getId()).equals("Removing")) {
        table.row(node.getClient().getHost(), node.getClient().getPort());
      }
    }
    return table.result();
  }

  private static StatementResult cluster(ClusterStateResp state) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "NodeID")
            .text("NodeType", "Status", "InternalAddress")
            .columns(TSDataType.INT32, "InternalPort");
    for (ConfigNodeLocation node : configNodesOf(state)) {
      table.row(
          node.getId(),
          "ConfigNode",
          status(state.getConfigNodes(), node.getId()),
          node.getInternal().getHost(),
          node.getInternal().getPort());
    }
    for (DataNodeLocation node : dataNodesOf(state)) {
      table.row(
          node.getId(),
          "DataNode",
          status(state.getDataNodes(), node.getId()),
          node.getInternal().getHost(),
          node.getInternal().getPort());
    }
    return table.result();
  }

  private static StatementResult clusterDetails(ClusterStateResp state) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "NodeID")
            .text("NodeType", "Status", "InternalAddress")
            .columns(TSDataType.INT32, "InternalPort")
            .text("ConfigConsensusPort", "RpcAddress", "RpcPort", "MppPort")
            .text("SchemaConsensusPort", "DataConsensusPort");
    for (ConfigNodeLocation node : configNodesOf(state)) {
      table.row(
          node.getId(),
          "ConfigNode",
          status(state.getConfigNodes(), node.getId()),
          node.getInternal().getHost(),
          node.getInternal().getPort(),
          Integer.toString(node.getRaft().getPort()),
          "",
          "",
          "",
          "",
          "");
    }
    for (DataNodeLocation node : dataNodesOf(state)) {
      table.row(
          node.getId(),
          "DataNode",
          status(state.getDataNodes(), node.getId()),
          node.getInternal().getHost(),
          node.getInternal().getPort(),
          "",
          node.getClient().getHost(),
          Integer.toString(node.getClient().getPort()),
          // Ports for queries and schema do not exist here.
          "",
          "",
          Integer.toString(node.getRegionRaft().getPort()));
    }
    return table.result();
  }

  private static StatementResult dataNodes(ClusterStateResp state) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "NodeID")
            .text("Status", "RpcAddress")
            .columns(TSDataType.INT32, "RpcPort", "DataRegionNum", "SchemaRegionNum");
    Map<Integer, Integer> regions =
        state.getDataNodes().stream()
            .collect(Collectors.toMap(NodeState::getId, NodeState::getDataRegions));
    for (DataNodeLocation node : dataNodesOf(state)) {
      table.row(
          node.getId(),
          status(state.getDataNodes(), node.getId()),
          node.getClient().getHost(),
          node.getClient().getPort(),
          regions.getOrDefault(node.getId(), 0),
          0);
    }
    return table.result();
  }

  private static StatementResult configNodes(ClusterStateResp state) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "NodeID")
            .text("Status", "InternalAddress")
            .columns(TSDataType.INT32, "InternalPort")
            .text("Role");
    for (ConfigNodeLocation node : configNodesOf(state)) {
      String role =
          state.getConfigNodes().stream()
              .filter(one -> one.getId() == node.getId())
              .map(NodeState::getRole)
              .findFirst()
              .orElse("");
      table.row(
          node.getId(),
          status(state.getConfigNodes(), node.getId()),
          node.getInternal().getHost(),
          node.getInternal().getPort(),
          role);
    }
    return table.result();
  }

  private static List<ConfigNodeLocation> configNodesOf(ClusterStateResp state) {
    return state.getCatalog().getConfigNodes().stream()
        .sorted(Comparator.comparing(ConfigNodeLocation::getId))
        .toList();
  }

  private static List<DataNodeLocation> dataNodesOf(ClusterStateResp state) {
    return state.getCatalog().getDataNodes().stream()
        .sorted(Comparator.comparing(DataNodeLocation::getId))
        .toList();
  }

  static String status(List<NodeState> states, int id) {
    NodeStatus status =
        states.stream()
            .filter(state -> state.getId() == id)
            .map(NodeState::getStatus)
            .findFirst()
            .orElse(NodeStatus.UNKNOWN);
    return switch (status) {
      case RUNNING -> "Running";
      case UNKNOWN -> "Unknown";
      case REMOVING -> "Removing";
      case READ_ONLY -> "ReadOnly";
    };
  }
}
