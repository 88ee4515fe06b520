package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.LogSplitReq;
import io.sluice.common.rpc.NodeLoadResp;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.NodeLoad;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Converts the messages between the balancer and a DataNode. */
final class BalanceMessages {
  private BalanceMessages() {}

  static LogSplitOrder split(LogSplitReq request) {
    SortedMap<UUID, String> regions = new TreeMap<>();
    request.getRegions().forEach((id, database) -> regions.put(UUID.fromString(id), database));
    return new LogSplitOrder(
        UUID.fromString(request.getLog()),
        UUID.fromString(request.getNewLog()),
        regions,
        request.getPeers().stream().map(RegionMessages::member).toList());
  }

  static NodeLoadResp toWire(NodeLoad load) {
    return new NodeLoadResp(RegionMessages.OK)
        .setRegionBytes(toWire(load.regionBytes()))
        .setLogBytes(toWire(load.logBytes()))
        .setImpairedLogs(
            load.impairedLogs().stream().map(UUID::toString).collect(Collectors.toSet()))
        .setRoomBytes(load.roomBytes())
        .setFreeBytes(load.freeBytes())
        .setLogBytesMax(load.logBytesMax());
  }

  private static Map<String, Long> toWire(Map<UUID, Long> bytes) {
    return bytes.entrySet().stream()
        .collect(Collectors.toMap(entry -> entry.getKey().toString(), Map.Entry::getValue));
  }
}
