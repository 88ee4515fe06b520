package io.sluice.datanode.mqtt;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Assigns timestamps to messages that contain none. The timestamps of one topic increase strictly,
 * so that two messages within one tick of the clock do not overwrite each other. Thread-safe.
 */
final class ArrivalClock {
  /**
   * How far an acknowledged timestamp may be ahead of the clock. A restart takes longer, so the
   * timestamps of a new process never collide with those of the previous one.
   */
  static final long LEAD_MS_MAX = 1_000;

  /** Limits the delay of a message if the clock is set back while it is being written. */
  private static final long DELAY_MS_MAX = 5_000;

  /** A message that has its own timestamp wastes its reservation, so these stay near the clock. */
  private static final long RESERVED_LEAD_MS_MAX = 10;

  /** Topics that share a slot can shift each other's timestamps, but lose no point. */
  private static final int SLOTS = 1 << 14;

  private final WallClock clock;
  private final TimePrecision precision;
  private final long[] last = new long[SLOTS];
  private final AtomicLong arrivals = new AtomicLong();
  private long latestReading;

  ArrivalClock(WallClock clock, TimePrecision precision) {
    this.clock = clock;
    this.precision = precision;
  }

  /** Records that a message arrives now. */
  Arrival arrive() {
    return new Arrival(now());
  }

  private long now() {
    return precision.nearestTimestamp(clock.now());
  }

  /** Returns 0 if the timestamp would be too far ahead of the clock. */
  private synchronized long next(String topic, long received, long leadMsMax) {
    long now = now();
    if (precision.toMs(latestReading - now) > LEAD_MS_MAX) {
      Arrays.fill(last, 0); // The clock was set back.
      latestReading = now;
    }
    latestReading = Math.max(latestReading, now);
    int slot = Math.floorMod(topic.hashCode(), SLOTS);
    long next = Math.max(Math.min(received, now), last[slot] + 1);
    if (precision.toMs(next - now) > leadMsMax) {
      return 0;
    }
    last[slot] = next;
    return next;
  }

  private record Reservation(String topic, long time) {}

  /** The arrival of one message. Retries and redeliveries share it, which makes them idempotent. */
  final class Arrival {
    /** Positive, and different for each arrival. */
    final long number = arrivals.incrementAndGet();

    private final long received;

    /** Zero until it is needed. */
    private volatile long assigned;

    private volatile Reservation reserved;

    private Arrival(long received) {
      this.received = received;
    }

    /**
     * Sets a timestamp aside for a message that is parsed later. Returns false if none is free yet.
     */
    boolean reserve(String topic) {
      if (assigned != 0 || reserved != null) {
        return true;
      }
      long time = next(topic, received, RESERVED_LEAD_MS_MAX);
      reserved = time == 0 ? null : new Reservation(topic, time);
      return time != 0;
    }

    /** Returns the message's timestamp. The first call assigns it. */
    long time(String topic) {
      if (assigned == 0) {
        assigned =
            reserved != null && reserved.topic().equals(topic)
                ? reserved.time()
                : next(topic, received, Long.MAX_VALUE);
      }
      return assigned;
    }

    /** Returns whether a row has needed the timestamp. */
    boolean isAssigned() {
      return assigned != 0;
    }

    /** Returns how long the acknowledgement must wait to observe {@link #LEAD_MS_MAX}. */
    long delayMs() {
      return assigned == 0
          ? 0
          : Math.max(0, Math.min(DELAY_MS_MAX, precision.toMs(assigned - now()) - LEAD_MS_MAX));
    }
  }
}
