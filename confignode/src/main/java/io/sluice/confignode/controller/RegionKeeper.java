package io.sluice.confignode.controller;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import io.sluice.confignode.core.region.RegionSteps;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.apache.thrift.TException;

/**
 * Has regions made and removed on their DataNodes until each node has confirmed. One call is under
 * way per region and node, so a removal never overtakes the making.
 */
final class RegionKeeper implements AutoCloseable {

  /**
   * Calls under way at one DataNode, which makes and removes one replica after the other: of more,
   * those that wait there for too long would be made again and again, until it takes no calls.
   */
  private static final int CALLS_PER_NODE_MAX = 8;

  private final LeaderContext context;
  private final Map<Integer, Lane> lanes = new ConcurrentHashMap<>();

  /** For what a node answers only once the leader of a shared log has, which may be away. */
  private final Map<Integer, Lane> waitingLanes = new ConcurrentHashMap<>();

  private volatile boolean closed;

  RegionKeeper(LeaderContext context) {
    this.context = context;
  }

  /**
   * Asks every node that is up and has something of {@code which} to make or remove. Completes when
   * each of them was asked once, by this call or one before that is still under way.
   */
  CompletableFuture<Void> tick(Predicate<Region> which) {
    ClusterImage now = context.image();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    for (Region region : now.databases().unfinishedRegions()) {
      for (int nodeId : region.unconfirmed()) {
        DataNodeMember node = now.nodes().dataNodes().get(nodeId);
        if (answers(node)
            && which.test(region)
            && !joins(now, region, nodeId)
            && !isChanging(now.databases().logOf(region).uuid())) {
          asked.add(ask(region, node));
        }
      }
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
  }

  /** What waits for a node that does not is left to a later tick, or to the next leader. */
  private boolean answers(DataNodeMember node) {
    return node != null && !closed && context.health().status(node.id()) != NodeStatus.UNKNOWN;
  }

  /** Whether the node may still be copying the region, with the others of its shared log. */
  private static boolean joins(ClusterImage now, Region region, int node) {
    RegionChange change = now.databases().changes().get(region.log());
    return change != null && change.takesIn() && change.to() == node;
  }

  /** A removal could be overtaken by the creation of a replica. */
  private boolean isChanging(UUID log) {
    return context.tasks().isRunning(RegionChanges.task(log));
  }

  /** Has replicas deleted that take part no more. Does not wait. */
  void tickStale() {
    for (StaleReplica stale : context.image().databases().stale()) {
      DataNodeMember node = context.image().nodes().dataNodes().get(stale.dataNode());
      if (answers(node)) {
        var unused =
            context
                .tasks()
                .attempt(task(stale.region(), node), lane(lanes, node), () -> delete(stale, node));
      }
    }
  }

  private static String task(UUID region, DataNodeMember node) {
    return "The creation or deletion of " + region + " on DataNode " + node.id();
  }

  private Executor lane(Map<Integer, Lane> of, DataNodeMember node) {
    return of.computeIfAbsent(
        node.id(), id -> Lane.of("region-keeper", CALLS_PER_NODE_MAX, Lane.UNLIMITED));
  }

  /** Looks again whether it is stale: while this waited, the region may have come back. */
  private Outcome delete(StaleReplica stale, DataNodeMember node)
      throws StatusException, NotLeadingException, InterruptedException {
    if (!answers(node) || !context.image().databases().stale().contains(stale)) {
      return Outcome.DONE;
    }
    InternalClients.Call<DataNodeService.Client, Status> deletion =
        client -> client.deleteRegion(stale.region().toString());
    if (isChanging(stale.region())) {
      // The replica must reject writes at once. The deletion counts when it is repeated after the
      // change.
      return CallFailure.textOf(node, () -> context.calls().operate(node, deletion))
          .map(Outcome::waiting)
          .orElse(Outcome.DONE);
    }
    return call(node, deletion, new RegionCommand.ConfirmStale(stale));
  }

  private CompletableFuture<Void> ask(Region region, DataNodeMember node) {
    boolean waits = region.log() != Region.OWN_LOG && region.phase() == Region.Phase.DRAINING;
    return context
        .tasks()
        .attempt(
            task(region.uuid(), node),
            lane(waits ? waitingLanes : lanes, node),
            () -> finish(region.id(), node));
  }

  /** Reads the image again, because an earlier call to this node may have ended since. */
  private Outcome finish(int regionId, DataNodeMember node)
      throws StatusException, NotLeadingException, InterruptedException {
    ClusterImage now = context.image();
    Region region = now.databases().regions().get(regionId);
    if (region == null
        || !region.unconfirmed().contains(node.id())
        || !answers(node)
        || now.balance().isSplitting(regionId)) {
      return Outcome.DONE;
    }
    var confirmation = new DatabaseCommand.ConfirmRegion(regionId, node.id(), region.phase());
    if (RegionSteps.isRebuiltInstead(region, context.health().replicas(region), node.id())) {
      context.decide(confirmation);
      return Outcome.DONE;
    }
    return call(
        node,
        client ->
            region.phase() == Region.Phase.DRAINING
                ? client.deleteRegion(region.uuid().toString())
                : make(client, now, region),
        confirmation);
  }

  private Outcome call(
      DataNodeMember node,
      InternalClients.Call<DataNodeService.Client, Status> call,
      Command confirmation)
      throws StatusException, NotLeadingException, InterruptedException {
    Optional<String> failure = CallFailure.textOf(node, () -> context.calls().operate(node, call));
    if (failure.isPresent()) {
      return Outcome.waiting(failure.get());
    }
    context.decide(confirmation);
    return Outcome.DONE;
  }

  private static Status make(DataNodeService.Client client, ClusterImage now, Region region)
      throws TException {
    return client.createRegion(
        new CreateRegionReq(ImageConverter.region(now, region), ImageConverter.peers(now, region)));
  }

  @Override
  public void close() {
    closed = true;
  }
}
