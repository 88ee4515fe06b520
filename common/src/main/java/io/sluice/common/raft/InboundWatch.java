package io.sluice.common.raft;

import io.sluice.common.raft.core.Reachability;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Asks the questions of {@link Reachability}. Never blocks. Thread-safe. */
public final class InboundWatch {
  private final Reachability core = new Reachability();
  private final IntFunction<CompletableFuture<Optional<Boolean>>> callBack;

  public InboundWatch(IntFunction<CompletableFuture<Optional<Boolean>>> callBack) {
    this.callBack = callBack;
  }

  /** Asks those of the peers that are due. Call it a few times a second. */
  public synchronized void tick(Set<Integer> peers, long nowMs) {
    for (int node : core.due(peers, nowMs)) {
      var unused = callBack.apply(node).thenAccept(connects -> answered(node, connects));
    }
  }

  private synchronized void answered(int node, Optional<Boolean> connects) {
    core.answered(node, connects);
  }

  /** See {@link Reachability#isCutOffFrom}. */
  public synchronized boolean isCutOffFrom(Collection<Integer> others) {
    return core.isCutOffFrom(others);
  }
}
