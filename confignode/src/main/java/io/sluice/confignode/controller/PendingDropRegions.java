package io.sluice.confignode.controller;

import io.sluice.common.rpc.PartRegionResp;
import io.sluice.common.sync.DropBytes;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.PendingDropCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.PendingDrop;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.ArrayList;
import java.util.HashMap;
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
 * Regions of dropped databases that pipes have still to ship: has the drop written into each one's
 * log by its leader, asks there which pipes are through, and records it; the last one lets the
 * region go. Nothing is kept here that the image does not have. One call is under way per region.
 */
final class PendingDropRegions {
  private static final Logger LOG = LoggerFactory.getLogger(PendingDropRegions.class);

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Function<Command, CompletableFuture<?>> decider;
  private final Executor executor;
  private final SingleFlight<Integer> asking = new SingleFlight<>();
  private final Map<Integer, String> troubles = new ConcurrentHashMap<>();
  private final Set<Integer> closed = ConcurrentHashMap.newKeySet();

  PendingDropRegions(
      Supplier<ClusterImage> image,
      DataNodeCalls calls,
      NodeHealth health,
      Function<Command, CompletableFuture<?>> decider,
      Executor executor) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.decider = decider;
    this.executor = executor;
  }

  /**
   * Asks the leaders of those of {@code which}. Completes when each was asked once, by this call or
   * one before that is still under way; never exceptionally.
   */
  CompletableFuture<Void> tick(Predicate<Region> which) {
    ClusterImage now = image.get();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    for (PendingDrop pendingDrop : now.databases().pendingDrops().values()) {
      if (which.test(now.databases().regions().get(pendingDrop.regionId()))) {
        asked.add(ask(pendingDrop.regionId()));
      }
    }
    troubles.keySet().retainAll(now.databases().pendingDrops().keySet());
    closed.retainAll(image.get().databases().pendingDrops().keySet());
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
  }

  /** Returns whether the region's leader has confirmed that the drop is in its log. */
  boolean isClosed(int regionId) {
    return closed.contains(regionId);
  }

  private CompletableFuture<Void> ask(int regionId) {
    return asking.run(
        regionId,
        () ->
            CompletableFuture.supplyAsync(() -> passed(regionId), executor)
                .thenCompose(this::record));
  }

  /** Pipes that are dropped are through without any DataNode: it may be long gone. */
  private CompletableFuture<?> record(PendingDropCommand.Passed passed) {
    return passed.decide(image.get(), 0).isEmpty()
        ? CompletableFuture.completedFuture(null)
        : decider.apply(passed);
  }

  private PendingDropCommand.Passed passed(int regionId) {
    var nobody = new PendingDropCommand.Passed(regionId, List.of());
    ClusterImage now = image.get();
    Region region = now.databases().regions().get(regionId);
    if (region == null || !now.databases().pendingDrops().containsKey(regionId)) {
      return nobody;
    }
    Optional<DataNodeMember> leader =
        ReplicaSeen.leader(health.replicas(now.databases().logOf(region)))
            .map(seen -> now.nodes().dataNodes().get(seen.dataNode()));
    if (leader.isEmpty()) {
      trouble(region, "no replica leads");
      return nobody;
    }
    try {
      PartRegionResp answer =
          calls.operate(leader.get(), client -> client.partRegion(region.uuid().toString()));
      Optional<CallFailure> failure = CallFailure.of(leader.get(), answer.getStatus());
      if (failure.isPresent()) {
        trouble(region, failure.get().text());
        return nobody;
      }
      troubles.remove(regionId);
      closed.add(regionId);
      Map<Long, DropBytes> contents = new HashMap<>();
      if (answer.isSetDropContents()) {
        answer.getDropContents().forEach((pipe, bytes) -> contents.put(pipe, new DropBytes(bytes)));
      }
      return new PendingDropCommand.Passed(
          regionId, answer.getPassedPipes(), answer.getDropIndex(), contents);
    } catch (TException e) {
      trouble(region, CallFailure.of(leader.get(), e).text());
      return nobody;
    }
  }

  /** Once for each cause, not with every try. */
  private void trouble(Region region, String why) {
    if (!why.equals(troubles.put(region.id(), why))) {
      LOG.warn(
          "region {} of the dropped {} is kept for its pipes, and cannot be asked how far they are:"
              + " {}; tried again until it can",
          region.id(),
          region.database(),
          why);
    }
  }
}
