package io.sluice.sync.receiver.core;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.sync.Source;
import java.util.Map;

/**
 * Notices two senders that keep displacing each other's sessions of one source. Idle copies do this
 * if they name no process, as in version 0.3.0 (ADR 77). Thread-safe.
 */
public final class Displacements {
  /** A single sender cannot do this, because it gives up a silent connection only after seconds. */
  private static final int DISPLACEMENTS_MAX = 4;

  private static final long BURST_MS = 5_000;

  /** A refused sender tries again at least every five seconds. */
  private static final long CONTESTED_MS = 15_000;

  private static final int SOURCES_MAX = 10_000;

  private final Map<Source, Burst> bursts = new LastUsed<>(SOURCES_MAX);

  private record Burst(int count, long untilMs) {}

  /**
   * Records a handshake, and returns whether the open session belongs to another sender.
   *
   * @param displaces whether the source has an open session
   */
  public synchronized boolean isContested(Source source, boolean displaces, long nowMs) {
    Burst before = bursts.remove(source);
    if (!displaces) {
      return false;
    }
    if (before == null || nowMs >= before.untilMs()) {
      bursts.put(source, new Burst(1, nowMs + BURST_MS));
      return false;
    }
    boolean contested = before.count() >= DISPLACEMENTS_MAX;
    bursts.put(
        source,
        contested
            ? new Burst(before.count(), nowMs + CONTESTED_MS)
            : new Burst(before.count() + 1, before.untilMs()));
    return contested;
  }
}
