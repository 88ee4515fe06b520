package io.sluice.confignode.controller;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.ChangeRegionMembersReq;
import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionPeer;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.RegionSteps;
import io.sluice.confignode.core.region.RegionSteps.Action;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries changes of replicas to the DataNodes, step after step, and keeps logs at rest as they are
 * to be, shared ones and regions with a log of their own: members at their addresses, leaders where
 * they are preferred. One call is under way per region. Where a change stands is in the image; this
 * only moves it on.
 */
final class RegionChanges {
  private static final Logger LOG = LoggerFactory.getLogger(RegionChanges.class);

  /** Each is an election: of hundreds at once, on a busy machine, none would succeed. */
  private static final int LEADS_MOVED_AT_ONCE = 8;

  private final LeaderContext context;
  private final MonotonicClock clock;
  private final long leadPauseMs;

  private final Map<Integer, Long> leadMovedAtMs = new ConcurrentHashMap<>();
  private final Map<Integer, Integer> leadMovedTo = new ConcurrentHashMap<>();
  private final CatchUpTargets catchUp = new CatchUpTargets();

  /** Logs at rest whose lead is being moved. */
  private final Set<Integer> leadMoves = ConcurrentHashMap.newKeySet();

  /**
   * @param leadPauseMs between two tries to give a region's lead to the same preferred replica
   */
  RegionChanges(LeaderContext context, MonotonicClock clock, long leadPauseMs) {
    this.context = context;
    this.clock = clock;
    this.leadPauseMs = leadPauseMs;
  }

  static String task(UUID log) {
    return "The change of the replicas of log " + log;
  }

  /** Does not wait for DataNodes. */
  void tick() {
    ClusterImage now = context.image();
    for (RegionChange change : now.databases().changes().values()) {
      context
          .tasks()
          .start(
              task(now.databases().regions().get(change.regionId()).uuid()),
              () -> carryOn(change.regionId()));
    }
    int leadsToMove = LEADS_MOVED_AT_ONCE - leadMoves.size();
    for (Region region : longestAtRestFirst(now.databases().logs())) {
      if (!now.databases().changes().containsKey(region.id())) {
        Action action = atRest(now, region);
        if (!(action instanceof Action.Rest)
            && (!(action instanceof Action.TransferLeader) || leadsToMove-- > 0)) {
          context.tasks().start(task(region.uuid()), () -> settle(region.id()));
        }
      }
    }
  }

  /** So that leads which cannot be moved do not keep others from it. */
  private List<Region> longestAtRestFirst(Collection<Region> logs) {
    Map<Integer, Long> movedAtMs = Map.copyOf(leadMovedAtMs);
    return logs.stream()
        .sorted(Comparator.comparingLong(log -> movedAtMs.getOrDefault(log.id(), Long.MIN_VALUE)))
        .toList();
  }

  private Outcome carryOn(int regionId)
      throws StatusException, NotLeadingException, InterruptedException {
    ClusterImage now = context.image();
    RegionChange change = now.databases().changes().get(regionId);
    if (change == null) {
      return Outcome.DONE;
    }
    Region region = now.databases().regions().get(regionId);
    Action action =
        RegionSteps.next(region, change, context.health().replicas(region), now.nodes().silent());
    Optional<String> failure = carryOut(now, region, action);
    if (failure.isPresent()) {
      return Outcome.waiting(failure.get());
    }
    if (action instanceof Action.TransferLeader || action instanceof Action.First) {
      // The next heartbeats tell who leads now.
      return Outcome.DONE;
    }
    context.decide(new RegionCommand.Advance(change));
    LOG.info("{}: {} is done", change.text(), change.step());
    return Outcome.ADVANCED;
  }

  private Action atRest(ClusterImage now, Region region) {
    Set<Integer> running = context.health().fresh(now.nodes().stayingDataNodes());
    List<ReplicaSeen> seen = context.health().replicas(region);
    Action action =
        catchUp.filter(region.id(), RegionSteps.atRest(now.nodes(), region, seen, running), seen);
    boolean calm =
        action instanceof Action.TransferLeader
            && region.replicas().get(0).equals(leadMovedTo.get(region.id()))
            && clock.nowMs() - leadMovedAtMs.getOrDefault(region.id(), -leadPauseMs) < leadPauseMs;
    return calm ? new Action.Rest() : action;
  }

  private Outcome settle(int regionId) {
    ClusterImage now = context.image();
    Region region = now.databases().regions().get(regionId);
    if (region == null || now.databases().changes().containsKey(regionId)) {
      return Outcome.DONE;
    }
    Action action = atRest(now, region);
    if (action instanceof Action.TransferLeader) {
      leadMovedAtMs.put(regionId, clock.nowMs());
      leadMovedTo.put(regionId, region.replicas().get(0));
      leadMoves.add(regionId);
    }
    Optional<String> failure;
    try {
      failure = carryOut(now, region, action);
    } finally {
      leadMoves.remove(regionId);
    }

    if (failure.isEmpty() && !(action instanceof Action.Rest)) {
      LOG.info("{}: {}", now.databases().regionsIn(List.of(regionId)), action);
    }
    return failure.map(Outcome::waiting).orElse(Outcome.DONE);
  }

  /** Why it did not succeed; empty when it did. */
  private Optional<String> carryOut(ClusterImage now, Region region, Action action) {
    if (action instanceof Action.First first) {
      return carryOut(now, region, first.what());
    } else if (action instanceof Action.Create create) {
      CreateRegionReq request =
          new CreateRegionReq(ImageConverter.region(now, region), ImageConverter.peers(now, region))
              .setJoins(true);
      return call(now, create.node(), client -> client.createRegion(request));
    } else if (action instanceof Action.Replace replace) {
      CreateRegionReq request =
          new CreateRegionReq(
              ImageConverter.region(now, region),
              ImageConverter.peers(now, region).stream()
                  .filter(peer -> replace.members().contains(peer.getId()))
                  .toList());
      return call(now, replace.node(), client -> client.createRegion(request));
    } else if (action instanceof Action.ChangeMembers change) {
      ChangeRegionMembersReq request =
          new ChangeRegionMembersReq(region.uuid().toString(), peers(now, change.members()));
      return call(now, change.leader(), client -> client.changeRegionMembers(request));
    } else if (action instanceof Action.TransferLeader transfer) {
      return call(
          now,
          transfer.leader(),
          client -> client.transferRegionLeader(region.uuid().toString(), transfer.to()));
    } else if (action instanceof Action.Wait wait) {
      return Optional.of(wait.why());
    }
    return Optional.empty();
  }

  private static List<RegionPeer> peers(ClusterImage now, SortedSet<Integer> members) {
    List<RegionPeer> peers = new ArrayList<>();
    for (int id : members) {
      DataNodeMember node = now.nodes().dataNodes().get(id);
      peers.add(new RegionPeer(id, ImageConverter.endpoint(node.regionRaft())));
    }
    return peers;
  }

  private Optional<String> call(
      ClusterImage now, int nodeId, InternalClients.Call<DataNodeService.Client, Status> call) {
    DataNodeMember node = now.nodes().dataNodes().get(nodeId);
    return CallFailure.textOf(node, () -> context.calls().change(node, call));
  }
}
