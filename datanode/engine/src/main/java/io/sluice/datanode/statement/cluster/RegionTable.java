package io.sluice.datanode.statement.cluster;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.ClusterStateResp;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.ReplicaView;
import io.sluice.common.time.ShownTime;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ClusterStatement;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/** SHOW REGIONS: one row for each replica, including those being added or removed. */
final class RegionTable {
  private RegionTable() {}

  static StatementResult of(
      ClusterStateResp state, ClusterStatement.ShowRegions show, ZoneId zone) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "RegionId")
            .text("Type", "Status", "Database")
            .columns(TSDataType.INT64, "SeriesSlotNum", "TimeSlotNum")
            .columns(TSDataType.INT32, "DataNodeId")
            .text("RpcAddress")
            .columns(TSDataType.INT32, "RpcPort")
            .text("Role", "CreateTime", "Message");
    if (show.kind() == ClusterStatement.RegionKind.SCHEMA) {
      return table.result();
    }
    Catalog catalog = state.getCatalog();
    List<PathPattern> wanted = show.databases().stream().map(PathPattern::of).toList();
    Map<Integer, DataNodeLocation> nodes =
        catalog.getDataNodes().stream()
            .collect(Collectors.toMap(DataNodeLocation::getId, Function.identity()));
    Map<Integer, Long> slots = slots(catalog);
    Map<Integer, List<ReplicaView>> replicas =
        state.getReplicas().stream().collect(Collectors.groupingBy(ReplicaView::getRegion));
    catalog.getRegions().stream()
        .filter(
            region ->
                wanted.isEmpty()
                    || wanted.stream().anyMatch(pattern -> pattern.matches(region.getDatabase())))
        .sorted(Comparator.comparing(RegionInfo::getId))
        .forEach(
            region -> {
              for (ReplicaView replica : replicas.getOrDefault(region.getId(), List.of())) {
                if (show.nodes().isEmpty() || show.nodes().contains(replica.getNode())) {
                  long dealt = slots.getOrDefault(region.getId(), 0L);
                  row(table, region, dealt, replica, nodes.get(replica.getNode()), zone);
                }
              }
            });
    return table.slice(show.rows().limit(), show.rows().offset()).result();
  }

  private static void row(
      ResultTable table,
      RegionInfo region,
      long slots,
      ReplicaView replica,
      DataNodeLocation node,
      ZoneId zone) {
    table.row(
        region.getId(),
        "DataRegion",
        status(replica),
        region.getDatabase(),
        slots,
        0L,
        replica.getNode(),
        node == null ? "" : node.getClient().getHost(),
        node == null ? 0 : node.getClient().getPort(),
        replica.isLeads() ? "Leader" : "Follower",
        ShownTime.of(region.getCreatedAtMs(), zone),
        replica.isSetMessage() ? replica.getMessage() : "");
  }

  private static String status(ReplicaView replica) {
    return switch (replica.getStatus()) {
      case RUNNING -> "Running";
      case UNKNOWN -> "Unknown";
      case ADDING -> "Adding";
      case REMOVING -> "Removing";
      case READ_ONLY -> "ReadOnly";
    };
  }

  /** By region id, the number of its database's slots that are assigned to it. */
  private static Map<Integer, Long> slots(Catalog catalog) {
    Map<Integer, Long> slots = new HashMap<>();
    for (DatabaseInfo database : catalog.getDatabases()) {
      int dealt = database.getRegionIdsSize();
      for (int place = 0; place < dealt; place++) {
        slots.put(
            database.getRegionIds().get(place),
            (catalog.getSeriesSlotNum() - place + dealt - 1L) / dealt);
      }
    }
    return slots;
  }
}
