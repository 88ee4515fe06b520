package io.sluice.datanode.replication.replica;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Adds ticks between the regular ones while a replica has work that cannot wait for them, so that
 * the regular ones can be rare. Thread-safe.
 */
public final class RegionTicks {
  private static final long SOON_MS = 50;

  /** A faster log could fill its memtables between two regular ticks. */
  private static final long BUSY_BYTES = 64 << 10;

  private final HostRuntime runtime;
  private final Runnable tick;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicLong appliedBytes = new AtomicLong();

  public RegionTicks(HostRuntime runtime, Runnable tick) {
    this.runtime = runtime;
    this.tick = tick;
  }

  /** Runs a tick now. Call it on {@link HostRuntime#chores}. */
  public void run() {
    appliedBytes.set(0);
    tick.run();
  }

  /** Requests one tick soon. */
  public void soon() {
    if (scheduled.compareAndSet(false, true)) {
      runtime.schedule(
          SOON_MS,
          () -> {
            scheduled.set(false);
            run();
          });
    }
  }

  /** Counts an applied entry. */
  public void applied(long bytes) {
    if (appliedBytes.addAndGet(bytes) >= BUSY_BYTES) {
      soon();
    }
  }
}
