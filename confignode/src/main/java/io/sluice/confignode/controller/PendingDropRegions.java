package io.sluice.confignode.controller;

import io.sluice.common.rpc.PartRegionResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.DropBytes;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.command.PendingDropCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.thrift.TException;

/**
 * Regions of dropped databases that pipes have still to ship: has the drop written into each one's
 * log by its leader, asks there which pipes are through, and records it; the last one lets the
 * region go. Nothing is kept here that the image does not have. One call is under way per region.
 */
final class PendingDropRegions {
  private final LeaderContext context;
  private final Set<Integer> closed = ConcurrentHashMap.newKeySet();

  PendingDropRegions(LeaderContext context) {
    this.context = context;
  }

  /**
   * Asks the leaders of those of {@code which}. Completes when each was asked once, by this call or
   * one before that is still under way; never exceptionally.
   */
  CompletableFuture<Void> tick(Predicate<Region> which) {
    ClusterImage now = context.image();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    for (PendingDrop pendingDrop : now.databases().pendingDrops().values()) {
      if (which.test(now.databases().regions().get(pendingDrop.regionId()))) {
        int id = pendingDrop.regionId();
        asked.add(
            context
                .tasks()
                .attempt(
                    "The check of the pipes that still need the dropped region " + id,
                    () -> ask(id)));
      }
    }

    closed.retainAll(context.image().databases().pendingDrops().keySet());
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
  }

  /** Returns whether the region's leader has confirmed that the drop is in its log. */
  boolean isClosed(int regionId) {
    return closed.contains(regionId);
  }

  private Outcome ask(int regionId)
      throws StatusException, NotLeadingException, InterruptedException {
    // Dropped pipes are through without any DataNode, which may be long gone.
    context.decide(new PendingDropCommand.Passed(regionId, List.of()));
    ClusterImage now = context.image();
    if (!now.databases().pendingDrops().containsKey(regionId)) {
      return Outcome.DONE;
    }
    Region region = now.databases().regions().get(regionId);
    Optional<DataNodeMember> leader =
        ReplicaSeen.leader(context.health().replicas(now.databases().logOf(region)))
            .map(seen -> now.nodes().dataNodes().get(seen.dataNode()));
    if (leader.isEmpty()) {
      return Outcome.waiting("no replica leads");
    }
    PartRegionResp answer;
    try {
      answer =
          context
              .calls()
              .operate(leader.get(), client -> client.partRegion(region.uuid().toString()));
    } catch (TException e) {
      return Outcome.waiting(CallFailure.of(leader.get(), e).text());
    }
    Optional<CallFailure> failure = CallFailure.of(leader.get(), answer.getStatus());
    if (failure.isPresent()) {
      return Outcome.waiting(failure.get().text());
    }
    closed.add(regionId);
    Map<Long, DropBytes> contents = new HashMap<>();
    if (answer.isSetDropContents()) {
      answer.getDropContents().forEach((pipe, bytes) -> contents.put(pipe, new DropBytes(bytes)));
    }
    context.decide(
        new PendingDropCommand.Passed(
            regionId, answer.getPassedPipes(), answer.getDropIndex(), contents));
    return Outcome.DONE;
  }
}
