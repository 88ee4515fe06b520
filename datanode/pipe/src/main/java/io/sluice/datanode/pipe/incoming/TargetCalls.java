package io.sluice.datanode.pipe.incoming;

import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * Prevents an unresponsive region, or ConfigNodes that are away, from occupying all of the
 * receiver's threads: while a few calls to one target take long, further ones fail at once.
 * Thread-safe.
 */
public final class TargetCalls {
  /** Calls to one target that may take long at the same time. */
  static final int LONG_WAITS_MAX = 2;

  /** Time that a healthy region may need, also after a change of its leader. */
  static final long LONG_WAIT_MS = 3_000;

  private final MonotonicClock clock;

  /** Starts of the calls under way, by target, oldest first. */
  private final Map<String, Queue<Long>> underWay = new HashMap<>();

  /** Targets whose last call took long or failed. */
  private final Set<String> slow = new HashSet<>();

  public TargetCalls(MonotonicClock clock) {
    this.clock = clock;
  }

  /** A call under way; closed when it has been answered or abandoned. */
  interface Call extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * @param target named in the exception
   * @throws TargetUnavailableException when enough callers wait for the target already
   */
  synchronized Call begin(String target) throws TargetUnavailableException {
    long nowMs = clock.nowMs();
    Queue<Long> waiting = underWay.computeIfAbsent(target, name -> new ArrayDeque<>());
    if (waiting.size() >= LONG_WAITS_MAX
        && (slow.contains(target) || nowMs - waiting.element() >= LONG_WAIT_MS)) {
      throw new TargetUnavailableException(
          target + " has not answered for " + (nowMs - waiting.element()) + " ms");
    }
    Long startMs = nowMs;
    waiting.add(startMs);
    return () -> end(target, startMs);
  }

  private synchronized void end(String target, Long startMs) {
    Queue<Long> waiting = underWay.get(target);
    waiting.remove(startMs);
    if (clock.nowMs() - startMs >= LONG_WAIT_MS) {
      slow.add(target);
    } else {
      slow.remove(target);
    }
    if (waiting.isEmpty()) {
      underWay.remove(target);
    }
  }
}
