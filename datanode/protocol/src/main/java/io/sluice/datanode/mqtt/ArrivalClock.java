package io.sluice.datanode.mqtt;

import io.sluice.common.time.WallClock;
import java.util.Arrays;

/**
 * Assigns timestamps to messages that contain none. The timestamps of one topic increase strictly,
 * so that two messages within a millisecond do not overwrite each other. Thread-safe.
 */
final class ArrivalClock {
  /**
   * How far an acknowledged timestamp may be ahead of the clock. A restart takes longer, so the
   * timestamps of a new process never collide with those of the previous one.
   */
  static final long LEAD_MS_MAX = 1_000;

  /** Limits the delay of a message if the clock is set back while it is being written. */
  private static final long DELAY_MS_MAX = 5_000;

  /** Topics that share a slot can shift each other's timestamps, but lose no point. */
  private static final int SLOTS = 1 << 14;

  private final WallClock clock;
  private final long[] lastMs = new long[SLOTS];
  private long latestReadingMs;

  ArrivalClock(WallClock clock) {
    this.clock = clock;
  }

  /** Records that a message arrives now. */
  Arrival arrive() {
    return new Arrival(clock.nowMs());
  }

  private synchronized long next(String topic, long receivedMs) {
    long nowMs = clock.nowMs();
    if (nowMs < latestReadingMs - LEAD_MS_MAX) {
      Arrays.fill(lastMs, 0); // The clock was set back.
      latestReadingMs = nowMs;
    }
    latestReadingMs = Math.max(latestReadingMs, nowMs);
    int slot = Math.floorMod(topic.hashCode(), SLOTS);
    lastMs[slot] = Math.max(Math.min(receivedMs, nowMs), lastMs[slot] + 1);
    return lastMs[slot];
  }

  /** The arrival of one message. Retries and redeliveries share it, which makes them idempotent. */
  final class Arrival {
    private final long receivedMs;

    /** Zero until it is needed. */
    private volatile long assignedMs;

    private Arrival(long receivedMs) {
      this.receivedMs = receivedMs;
    }

    /** Returns the message's timestamp. The first call assigns it. */
    long timeMs(String topic) {
      if (assignedMs == 0) {
        assignedMs = next(topic, receivedMs);
      }
      return assignedMs;
    }

    /** Returns whether a row has needed the timestamp. */
    boolean isAssigned() {
      return assignedMs != 0;
    }

    /** Returns how long the acknowledgement must wait to observe {@link #LEAD_MS_MAX}. */
    long delayMs() {
      return assignedMs == 0
          ? 0
          : Math.max(0, Math.min(DELAY_MS_MAX, assignedMs - clock.nowMs() - LEAD_MS_MAX));
    }
  }
}
