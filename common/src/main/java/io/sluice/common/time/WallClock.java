package io.sluice.common.time;

import java.time.Instant;

/** The time of day, injected so that tests and simulations own it. Thread-safe. */
@FunctionalInterface
public interface WallClock {
  WallClock SYSTEM =
      new WallClock() {
        @Override
        public long nowMs() {
          return System.currentTimeMillis();
        }

        @Override
        public Instant now() {
          return Instant.now();
        }
      };

  /** Milliseconds since the epoch. */
  long nowMs();

  /** Returns the time with the full resolution of the clock, for timestamps. */
  default Instant now() {
    return Instant.ofEpochMilli(nowMs());
  }
}
