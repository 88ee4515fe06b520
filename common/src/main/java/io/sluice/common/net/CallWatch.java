package io.sluice.common.net;

import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Cancels remote calls whose callers have run out of patience, by closing their connections: a
 * thread that writes to a stopped process would otherwise block for ever, whatever its read
 * time-out. Its timer runs only while a call is under way. Thread-safe.
 */
final class CallWatch implements AutoCloseable {
  private static final long LOOK_EVERY_MS = 100;

  private final MonotonicClock clock;
  private final Lane lane = Lane.serial("call-watch");
  private final Set<Watched> calls = ConcurrentHashMap.newKeySet();

  /** Null while no call is under way. Guarded by this. */
  private Lane.Timer timer;

  CallWatch(MonotonicClock clock) {
    this.clock = clock;
  }

  /** A call under way. The caller closes it; it may have been cancelled before. */
  final class Watched implements AutoCloseable {
    private final long startedAtMs = clock.nowMs();
    private final InternalClients.Patience patience;
    private final Runnable cutting;
    private volatile boolean cut;

    private Watched(InternalClients.Patience patience, Runnable cutting) {
      this.patience = patience;
      this.cutting = cutting;
    }

    /** Whether the call was cancelled. */
    boolean cut() {
      return cut;
    }

    long waitedMs() {
      return clock.nowMs() - startedAtMs;
    }

    private void look() {
      if (!cut && patience.over(waitedMs())) {
        cut = true;
        cutting.run();
      }
    }

    @Override
    public void close() {
      calls.remove(this);
      adjustTimer();
    }
  }

  /**
   * @param patience asked every {@value #LOOK_EVERY_MS} ms, until it is over
   * @param cutting run once after that; makes the call fail; must not block
   */
  Watched watch(InternalClients.Patience patience, Runnable cutting) {
    Watched call = new Watched(patience, cutting);
    calls.add(call);
    adjustTimer();
    return call;
  }

  private synchronized void adjustTimer() {
    if (timer == null && !calls.isEmpty()) {
      timer = lane.repeat(LOOK_EVERY_MS, LOOK_EVERY_MS, () -> calls.forEach(Watched::look));
    } else if (timer != null && calls.isEmpty()) {
      timer.cancel();
      timer = null;
    }
  }

  @Override
  public void close() {
    lane.shutdown();
  }
}
