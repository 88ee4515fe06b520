package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.common.time.RetryDelay;
import java.util.HashMap;
import java.util.Map;

/**
 * Spaces the rebirth requests for each edge node. A birth is large, so a node that needs one again
 * and again is asked less and less often. Not thread-safe.
 */
public final class RebirthSchedule {
  private static final RetryDelay PAUSE = new RetryDelay(2_000, 5 * 60_000);

  /** After so long without a due request, the pauses start afresh. */
  private static final long CALM_MS = 30_000;

  private final Map<String, Next> next = new HashMap<>();

  private record Next(long atMs, long pauseMs) {}

  /** Returns whether a node that needs a birth may be asked now, and if so records the request. */
  public boolean tryRequest(String edgeNode, long nowMs) {
    Next due = next.get(edgeNode);
    if (due != null && nowMs < due.atMs()) {
      return false;
    }
    long pauseMs =
        due == null || nowMs - due.atMs() > CALM_MS
            ? PAUSE.firstMs()
            : PAUSE.following(due.pauseMs());
    next.put(edgeNode, new Next(nowMs + pauseMs, pauseMs));
    return true;
  }
}
