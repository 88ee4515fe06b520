package io.sluice.confignode.controller;

import io.sluice.confignode.core.region.RegionSteps.Action;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays a leadership transfer until the follower has applied everything that the leader had
 * applied when the transfer first became due. A restarted replica has its log at once but may need
 * a long time to replay it, and as a leader it would accept no write until then. Thread-safe.
 */
final class CatchUpTargets {
  /** The index that the follower must apply, by the id of the log. */
  private final Map<Integer, Long> targets = new ConcurrentHashMap<>();

  /**
   * Returns {@code action}, or {@link Action.Rest} if it is a transfer that has to wait.
   *
   * @param seen the replicas from which {@code action} was derived
   */
  Action filter(int logId, Action action, List<ReplicaSeen> seen) {
    if (!(action instanceof Action.TransferLeader transfer)) {
      targets.remove(logId);
      return action;
    }
    long target = targets.computeIfAbsent(logId, id -> applied(seen, transfer.leader()));
    return applied(seen, transfer.to()) >= target ? action : new Action.Rest();
  }

  private static long applied(List<ReplicaSeen> seen, int dataNode) {
    return ReplicaSeen.at(seen, dataNode).orElseThrow().appliedIndex();
  }
}
