package io.sluice.datanode.replication;

import io.sluice.common.raft.core.RaftStatus;
import io.sluice.datanode.replication.group.ReplicatedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Notices when the replicas have caught up with their leaders after the start of the node. One
 * thread observes.
 */
final class FirstCatchUp {
  /**
   * A log that is closed or has no leader for this long is not waited for, so that it does not keep
   * the others from their clients.
   */
  private static final long LEADERLESS_MS_MAX = 15_000;

  /** What each log's leader had committed when the replica first heard from it. */
  private final Map<UUID, Long> targets = new HashMap<>();

  private final Map<UUID, Long> ledAtMs = new HashMap<>();
  private volatile boolean over;

  boolean isOver() {
    return over;
  }

  void observe(List<UUID> ids, Function<UUID, Optional<ReplicatedLog>> logs, long nowMs) {
    if (!over) {
      boolean all = true;
      for (UUID id : ids) {
        all &= isDone(id, logs.apply(id), nowMs);
      }
      over = all;
    }
  }

  private boolean isDone(UUID id, Optional<ReplicatedLog> log, long nowMs) {
    RaftStatus status = log.map(ReplicatedLog::status).orElse(RaftStatus.CLOSED);
    if (status.role() == RaftStatus.Role.LEADERLESS) {
      return nowMs - ledAtMs.computeIfAbsent(id, first -> nowMs) >= LEADERLESS_MS_MAX;
    }
    ledAtMs.put(id, nowMs);
    // No quorum counts on a replica that is still being added.
    return !status.member()
        || (log.get().caughtUp()
            && log.get().copyProgress().isEmpty()
            && status.appliedIndex()
                >= targets.computeIfAbsent(id, first -> log.get().group().highestCommit()));
  }
}
