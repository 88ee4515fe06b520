package io.sluice.confignode.controller;

import io.sluice.common.disk.DiskRoom;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.DiskLoad;
import io.sluice.common.rpc.NodeLoadResp;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.thrift.TException;

/**
 * One round of answers from the DataNodes about what they store.
 *
 * @param image read before the questions, so that the answers cover all its logs
 */
record LoadSurvey(ClusterImage image, NodeHealth health, SortedMap<Integer, NodeLoadResp> answers) {
  /** Free space that a disk needs to write the memtables of a split. */
  private static final long SPLIT_ROOM_BYTES = 16L << 20;

  /** Asks all nodes that are up. Blocks. */
  static LoadSurvey take(LeaderContext context, Executor executor) {
    ClusterImage image = context.image();
    Map<Integer, CompletableFuture<Optional<NodeLoadResp>>> asked = new TreeMap<>();
    if (isMeasured(image)) {
      for (int id : context.health().up(image.nodes().dataNodes().keySet())) {
        asked.put(
            id,
            CompletableFuture.supplyAsync(
                () -> ask(context.calls(), image.nodes().dataNodes().get(id)), executor));
      }
    }
    SortedMap<Integer, NodeLoadResp> answers = new TreeMap<>();
    asked.forEach((id, answer) -> answer.join().ifPresent(load -> answers.put(id, load)));
    return new LoadSurvey(image, context.health(), answers);
  }

  /** Returns whether all nodes can answer. Otherwise only their heartbeats are known. */
  static boolean isMeasured(ClusterImage image) {
    return image.featureLevel() >= Feature.BALANCING.level();
  }

  private static Optional<NodeLoadResp> ask(DataNodeCalls calls, DataNodeMember node) {
    try {
      return Optional.of(calls.probe(node, DataNodeService.Client::nodeLoad))
          .filter(answer -> answer.getStatus().getCode() == StatusCode.SUCCESS);
    } catch (TException silent) {
      return Optional.empty();
    }
  }

  /** Combines the answers with the heartbeats, and with the failures of the steps. */
  ClusterLoad load(Function<Region, Optional<String>> failures) {
    RegionCommand.Nodes known = health.known(image.nodes());
    SortedMap<Integer, ClusterLoad.Node> nodes = new TreeMap<>();
    Map<UUID, ClusterLoad.Size> regions = new HashMap<>();
    Map<Integer, Integer> logsMax = health.replicasMax(answers.keySet());
    if (!isMeasured(image)) {
      known.up().forEach(id -> nodes.put(id, ClusterLoad.Node.UNMEASURED));
    }
    answers.forEach(
        (id, answer) -> {
          nodes.put(
              id,
              new ClusterLoad.Node(
                  disksOf(id, answer),
                  answer.getSizeBytes(),
                  logsMax.getOrDefault(id, Integer.MAX_VALUE),
                  answer.getLogBytesMax()));
          Map<String, Long> memtables =
              Objects.requireNonNullElse(answer.getMemtableBytes(), Map.of());
          answer
              .getRegionBytes()
              .forEach(
                  (region, bytes) ->
                      regions.merge(
                          UUID.fromString(region),
                          new ClusterLoad.Size(bytes, memtables.getOrDefault(region, 0L)),
                          ClusterLoad.Size::max));
        });
    Map<UUID, ClusterLoad.Log> logs = new HashMap<>();
    image
        .databases()
        .logs()
        .forEach(
            log -> logs.put(log.uuid(), conditionOf(log, nodes.keySet(), failures.apply(log))));
    return new ClusterLoad(nodes, known, regions, logs);
  }

  /** Version 0.4.0 reports the logs of all its disks with the room of one. */
  private List<ClusterLoad.Disk> disksOf(int node, NodeLoadResp answer) {
    int merged = answer.isSetDisks() ? 1 : health.diskCount(List.of(node));
    Map<String, Long> logBytes = answer.getLogBytes();
    List<DiskLoad> disks =
        answer.isSetDisks()
            ? answer.getDisks()
            : List.of(
                new DiskLoad(answer.getRoomBytes(), answer.getFreeBytes(), logBytes.keySet()));
    return disks.stream()
        .map(
            disk ->
                new ClusterLoad.Disk(
                    new DiskRoom(
                        disk.getLogs().stream().mapToLong(logBytes::get).sum() / merged,
                        disk.getRoomBytes()),
                    disk.getFreeBytes() >= SPLIT_ROOM_BYTES,
                    disk.getLogs().stream().map(UUID::fromString).collect(Collectors.toSet())))
        .toList();
  }

  /** A replica that was just created is in the answer of its node, but not yet in a heartbeat. */
  private ClusterLoad.Log conditionOf(
      Region log, Set<Integer> answering, Optional<String> failure) {
    String id = log.uuid().toString();
    List<ReplicaSeen> seen = health.replicas(log);
    Set<Integer> serving = new HashSet<>();
    boolean damaged = false;
    for (int node : log.replicas()) {
      NodeLoadResp answer = answers.get(node);
      Optional<ReplicaSeen> replica = ReplicaSeen.at(seen, node);
      boolean open =
          answer == null
              ? answering.contains(node) && replica.isPresent()
              : answer.getLogBytes().containsKey(id);
      if (open && replica.stream().allMatch(one -> one.running() && !one.catchingUp())) {
        serving.add(node);
        damaged |= answer != null && answer.getImpairedLogs().contains(id);
      }
    }
    return new ClusterLoad.Log(serving, damaged, seen, failure);
  }

  /** Returns the size of a node's replica, including the files that have arrived for a copy. */
  long bytesOf(Region log, int node) {
    NodeLoadResp answer = answers.get(node);
    return answer == null ? 0 : answer.getLogBytes().getOrDefault(log.uuid().toString(), 0L);
  }
}
