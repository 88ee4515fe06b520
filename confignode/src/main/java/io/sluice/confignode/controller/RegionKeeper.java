package io.sluice.confignode.controller;

import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.Status;
import io.sluice.common.thread.Lane;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import io.sluice.confignode.core.region.RegionSteps;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has regions made and removed on their DataNodes until each node has confirmed. One call is under
 * way per region and node, so a removal never overtakes the making.
 */
final class RegionKeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RegionKeeper.class);

  /**
   * Calls under way at one DataNode, which makes and removes one replica after the other: of more,
   * those that wait there for too long would be made again and again, until it takes no calls.
   */
  private static final int CALLS_PER_NODE_MAX = 8;

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Function<Command, CompletableFuture<?>> decider;

  private final SingleFlight<Errand> errands = new SingleFlight<>();
  private final SingleFlight<StaleReplica> deletions = new SingleFlight<>();
  private final Set<Errand> troubled = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Lane> lanes = new ConcurrentHashMap<>();

  /** For what a node answers only once the leader of a shared log has, which may be away. */
  private final Map<Integer, Lane> waitingLanes = new ConcurrentHashMap<>();

  private volatile boolean closed;

  private record Errand(int region, int node) {}

  RegionKeeper(
      Supplier<ClusterImage> image,
      DataNodeCalls calls,
      NodeHealth health,
      Function<Command, CompletableFuture<?>> decider) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.decider = decider;
  }

  /**
   * Asks every node that is up and has something of {@code which} to make or remove. Completes when
   * each of them was asked once, by this call or one before that is still under way.
   */
  CompletableFuture<Void> tick(Predicate<Region> which) {
    ClusterImage now = image.get();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    for (Region region : now.databases().unfinishedRegions()) {
      for (int nodeId : region.unconfirmed()) {
        DataNodeMember node = now.nodes().dataNodes().get(nodeId);
        if (answers(node) && which.test(region) && !joins(now, region, nodeId)) {
          asked.add(ask(region, node));
        }
      }
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
  }

  /** What waits for a node that does not is left to a later tick, or to the next leader. */
  private boolean answers(DataNodeMember node) {
    return node != null && !closed && health.status(node.id()) != NodeStatus.UNKNOWN;
  }

  /** Whether the node may still be copying the region, with the others of its shared log. */
  private static boolean joins(ClusterImage now, Region region, int node) {
    RegionChange change = now.databases().changes().get(region.log());
    return change != null && change.takesIn() && change.to() == node;
  }

  /** Has replicas deleted that take part no more. Does not wait. */
  void tickStale() {
    for (StaleReplica stale : image.get().databases().stale()) {
      DataNodeMember node = image.get().nodes().dataNodes().get(stale.dataNode());
      if (answers(node)) {
        deletions.run(
            stale,
            () ->
                CompletableFuture.supplyAsync(() -> delete(stale, node), lane(lanes, node))
                    .thenCompose(
                        deleted ->
                            deleted ? confirm(new RegionCommand.ConfirmStale(stale)) : nothing()));
      }
    }
  }

  private Executor lane(Map<Integer, Lane> of, DataNodeMember node) {
    return of.computeIfAbsent(
        node.id(), id -> Lane.of("region-keeper", CALLS_PER_NODE_MAX, Lane.UNLIMITED));
  }

  /** Looks again whether it is stale: while this waited, the region may have come back. */
  private boolean delete(StaleReplica stale, DataNodeMember node) {
    if (!answers(node) || !image.get().databases().stale().contains(stale)) {
      return false;
    }
    Optional<CallFailure> failure;
    try {
      Status answer = calls.operate(node, client -> client.deleteRegion(stale.region().toString()));
      failure = CallFailure.of(node, answer);
    } catch (TException e) {
      failure = Optional.of(CallFailure.of(node, e));
    }
    failure.ifPresent(
        why -> LOG.warn("former replica of {} is not deleted yet: {}", stale, why.text()));
    return failure.isEmpty();
  }

  private CompletableFuture<Void> ask(Region region, DataNodeMember node) {
    Errand errand = new Errand(region.id(), node.id());
    boolean waits = region.log() != Region.OWN_LOG && region.phase() == Region.Phase.DRAINING;
    return errands.run(
        errand,
        () ->
            CompletableFuture.supplyAsync(
                    () -> confirmation(errand, node), lane(waits ? waitingLanes : lanes, node))
                .thenCompose(
                    confirmation ->
                        confirmation.map(this::confirm).orElseGet(RegionKeeper::nothing)));
  }

  /** Reads the image again: only here it is sure that no other errand to this node is under way. */
  private Optional<DatabaseCommand.ConfirmRegion> confirmation(Errand errand, DataNodeMember node) {
    ClusterImage now = image.get();
    Region region = now.databases().regions().get(errand.region());
    if (region == null
        || !region.unconfirmed().contains(node.id())
        || !answers(node)
        || now.balance().isSplitting(region.id())) {
      return Optional.empty();
    }
    Optional<CallFailure> failure =
        RegionSteps.isRebuiltInstead(region, health.replicas(region), node.id())
            ? Optional.empty()
            : call(now, region, node);
    if (failure.isPresent()) {
      report(region, errand, failure.get());
      return Optional.empty();
    }
    troubled.remove(errand);
    return Optional.of(new DatabaseCommand.ConfirmRegion(region.id(), node.id(), region.phase()));
  }

  private Optional<CallFailure> call(ClusterImage now, Region region, DataNodeMember node) {
    boolean making = region.phase() != Region.Phase.DRAINING;
    try {
      Status answer =
          calls.operate(
              node, client -> making ? make(client, now, region) : remove(client, region));
      return CallFailure.of(node, answer);
    } catch (TException e) {
      return Optional.of(CallFailure.of(node, e));
    }
  }

  private static Status make(DataNodeService.Client client, ClusterImage now, Region region)
      throws TException {
    return client.createRegion(
        new CreateRegionReq(ImageConverter.region(now, region), ImageConverter.peers(now, region)));
  }

  private static Status remove(DataNodeService.Client client, Region region) throws TException {
    return client.deleteRegion(region.uuid().toString());
  }

  private CompletableFuture<Void> confirm(Command confirmation) {
    return decider
        .apply(confirmation)
        .handle(
            (done, error) -> {
              if (error != null) {
                LOG.debug("{} comes later", confirmation, error);
              }
              return null;
            });
  }

  private static CompletableFuture<Void> nothing() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {
    closed = true;
  }

  /** Once, not with every try. */
  private void report(Region region, Errand errand, CallFailure why) {
    if (troubled.add(errand)) {
      LOG.warn(
          "{} {} was not {} yet, to be tried again: {}",
          region.sharedLog() ? "shared log" : "region of " + region.database(),
          region.id(),
          region.phase() != Region.Phase.DRAINING ? "made" : "removed",
          why.text());
    }
  }
}
