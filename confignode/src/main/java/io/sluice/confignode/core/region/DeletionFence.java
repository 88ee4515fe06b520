package io.sluice.confignode.core.region;

import io.sluice.confignode.core.metadata.DatabasesImage;
import io.sluice.confignode.core.metadata.Region;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides whether a DataNode with an outdated catalog can still write to a deleted database (ADR
 * 37). A region whose replicas are stopped is no exception, because it accepts such writes once
 * they return.
 *
 * @param delivered the nodes that have the current catalog
 * @param failed the nodes that have answered, but lack it
 * @param unanswered the nodes that may be running, but have not answered
 */
public record DeletionFence(Set<Integer> delivered, Set<Integer> failed, Set<Integer> unanswered) {
  /** Before the deletion: returns the silent nodes if a region has no reachable leader. */
  public Set<Integer> blockingNodes(
      List<Region> regions, Function<Region, List<ReplicaSeen>> replicas) {
    return regions.stream().allMatch(region -> hasReachableLeader(replicas.apply(region)))
        ? Set.of()
        : unanswered;
  }

  private boolean hasReachableLeader(List<ReplicaSeen> replicas) {
    return ReplicaSeen.leader(replicas)
        .map(ReplicaSeen::dataNode)
        .filter(node -> delivered.contains(node) || failed.contains(node))
        .isPresent();
  }

  /** After the deletion: returns the outdated nodes if a region still accepts their writes. */
  public Set<Integer> possibleWriters(List<Region> regions, Predicate<Region> closed) {
    Set<Integer> outdated = new TreeSet<>(failed);
    outdated.addAll(unanswered);
    return outdated.isEmpty() || regions.stream().allMatch(closed) ? Set.of() : outdated;
  }

  /** Returns whether a log was dropped, but enough of its replicas remain to accept writes. */
  public static boolean outlivesItsDrop(Region log, DatabasesImage databases) {
    return !databases.regions().containsKey(log.id())
        && 2 * databases.stale().stream().filter(stale -> stale.region().equals(log.uuid())).count()
            > log.replicas().size();
  }
}
