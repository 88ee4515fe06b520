package io.sluice.common.time;

/** Elapsed time in nanoseconds, for measuring short steps. Thread-safe. */
@FunctionalInterface
public interface NanoClock {
  NanoClock SYSTEM = System::nanoTime;

  /** Returns the nanoseconds since an arbitrary start. */
  long nowNs();
}
