package io.sluice.sync.receiver.core;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.sync.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * How often sources came with a log that had diverged from what was known of it. A restored sender
 * does so once; two that live with one identity, each heard at another node of this cluster, do so
 * again and again. Thread-safe.
 */
public final class LogDivergences {
  /** Within {@link #WINDOW_MS}. */
  static final int ACCEPTED_MAX = 3;

  public static final long WINDOW_MS = 600_000;

  /** The one heard longest ago is forgotten for another. */
  static final int SOURCES_MAX = 10_000;

  private final Map<Source, Deque<Takeover>> takeovers = new LastUsed<>(SOURCES_MAX);

  private record Takeover(long session, long atMs) {}

  /**
   * Returns whether a sender may take a source over, and counts that. The repetitions of a
   * handshake that has failed count once.
   *
   * @param session that of the checkpoint that the sender replaces
   */
  public synchronized boolean accept(Source source, long session, long nowMs) {
    Deque<Takeover> recent = takeovers.computeIfAbsent(source, each -> new ArrayDeque<>());
    recent.removeIf(takeover -> nowMs - takeover.atMs() >= WINDOW_MS);
    if (!recent.isEmpty() && recent.getLast().session() == session) {
      return true;
    }
    if (recent.size() >= ACCEPTED_MAX) {
      return false;
    }
    recent.addLast(new Takeover(session, nowMs));
    return true;
  }
}
