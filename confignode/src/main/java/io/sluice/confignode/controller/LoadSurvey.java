package io.sluice.confignode.controller;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.NodeLoadResp;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.thrift.TException;

/**
 * One round of answers from the DataNodes about what they store.
 *
 * @param logBytes by DataNode, the size of its replica of each log
 * @param silent the nodes that count as up, but have not answered
 */
record LoadSurvey(
    ClusterLoad load, Map<Integer, Map<String, Long>> logBytes, SortedSet<Integer> silent) {
  /** Room that a node needs to write the memtables of a split. */
  private static final long SPLIT_ROOM_BYTES = 16L << 20;

  /** Asks all nodes that are up. Blocks. */
  static LoadSurvey take(
      ClusterImage image, NodeHealth health, DataNodeCalls calls, Executor executor) {
    Map<Integer, CompletableFuture<Optional<NodeLoadResp>>> asked = new TreeMap<>();
    for (int id : health.up(image.nodes().stayingDataNodes())) {
      asked.put(
          id,
          CompletableFuture.supplyAsync(
              () -> ask(calls, image.nodes().dataNodes().get(id)), executor));
    }
    SortedMap<Integer, ClusterLoad.Node> nodes = new TreeMap<>();
    Map<UUID, Long> regionBytes = new HashMap<>();
    Map<Integer, Map<String, Long>> logBytes = new HashMap<>();
    Set<UUID> impaired = new HashSet<>();
    Map<Integer, Integer> logsMax = health.replicasMax(asked.keySet());
    asked.forEach(
        (id, answer) ->
            answer
                .join()
                .ifPresent(
                    load -> {
                      long roomBytes =
                          health.status(id) == NodeStatus.RUNNING
                              ? Math.max(0, load.getRoomBytes())
                              : 0;
                      nodes.put(
                          id,
                          new ClusterLoad.Node(
                              roomBytes,
                              logsMax.getOrDefault(id, Integer.MAX_VALUE),
                              load.getLogBytesMax(),
                              load.getFreeBytes() >= SPLIT_ROOM_BYTES));
                      load.getRegionBytes()
                          .forEach(
                              (region, bytes) ->
                                  regionBytes.merge(UUID.fromString(region), bytes, Math::max));
                      logBytes.put(id, load.getLogBytes());
                      load.getImpairedLogs().forEach(log -> impaired.add(UUID.fromString(log)));
                    }));
    SortedSet<Integer> silent = new TreeSet<>(asked.keySet());
    silent.removeAll(nodes.keySet());
    return new LoadSurvey(
        new ClusterLoad(nodes, regionBytes, impaired, health.schemaRoom()), logBytes, silent);
  }

  private static Optional<NodeLoadResp> ask(DataNodeCalls calls, DataNodeMember node) {
    try {
      return Optional.of(calls.probe(node, DataNodeService.Client::nodeLoad))
          .filter(answer -> answer.getStatus().getCode() == StatusCode.SUCCESS);
    } catch (TException silent) {
      return Optional.empty();
    }
  }

  long bytesOf(Region log, int node) {
    return logBytes.getOrDefault(node, Map.of()).getOrDefault(log.uuid().toString(), 0L);
  }
}
