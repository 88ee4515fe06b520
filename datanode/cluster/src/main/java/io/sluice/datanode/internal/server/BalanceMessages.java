package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.DiskLoad;
import io.sluice.common.rpc.LogSplitReq;
import io.sluice.common.rpc.NodeLoadResp;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.NodeLoad;
import io.sluice.storage.region.RegionFigures;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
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
        .setRegionBytes(toWire(load.regions(), RegionFigures::fileBytes))
        .setMemtableBytes(toWire(load.regions(), RegionFigures::memtableBytes))
        .setLogBytes(toWire(load.logBytes(), Long::longValue))
        .setImpairedLogs(toWire(load.impairedLogs()))
        .setDisks(
            load.disks().stream()
                .map(disk -> new DiskLoad(disk.roomBytes(), disk.freeBytes(), toWire(disk.logs())))
                .toList())
        .setSizeBytes(load.sizeBytes())
        .setRoomBytes(load.disks().stream().mapToLong(NodeLoad.Disk::roomBytes).max().orElse(0))
        .setFreeBytes(load.disks().stream().mapToLong(NodeLoad.Disk::freeBytes).min().orElse(0))
        .setLogBytesMax(load.logBytesMax());
  }

  private static Set<String> toWire(Set<UUID> logs) {
    return logs.stream().map(UUID::toString).collect(Collectors.toSet());
  }

  private static <T> Map<String, Long> toWire(Map<UUID, T> all, ToLongFunction<T> bytes) {
    return all.entrySet().stream()
        .collect(
            Collectors.toMap(
                entry -> entry.getKey().toString(), entry -> bytes.applyAsLong(entry.getValue())));
  }
}
