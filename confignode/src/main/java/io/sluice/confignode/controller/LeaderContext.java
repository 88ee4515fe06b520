package io.sluice.confignode.controller;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.Optional;
import java.util.function.Supplier;

/** What the background tasks of one term share. */
record LeaderContext(
    Supplier<ClusterImage> images,
    DataNodeCalls calls,
    NodeHealth health,
    Decisions decisions,
    Reconciler tasks) {
  ClusterImage image() {
    return images.get();
  }

  /** Decides a command, unless it would change nothing. */
  void decide(Command command) throws StatusException, NotLeadingException, InterruptedException {
    if (!command.decide(image(), 0).isEmpty()) {
      decisions.decide(command);
    }
  }

  /** Returns the reason if this cluster is a copy that must not act for the original (ADR 124). */
  Optional<String> waitingCopy() {
    return health.waitingCopy(image().nodes().dataNodes().keySet()).map(WaitingCopy::isolationOf);
  }
}
