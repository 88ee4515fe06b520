package io.sluice.common.net;

import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.RepeatedTask;
import io.sluice.common.time.MonotonicClock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Cancels remote calls whose callers have run out of patience, by closing their connections: a
 * thread that writes to a stopped process would otherwise block for ever, whatever its read
 * time-out. One daemon thread, from the first call until {@link #close}. Thread-safe.
 */
final class CallWatch implements AutoCloseable {
  private static final long LOOK_EVERY_MS = 100;

  /** Without calls, the thread wakes only this often, which saves an idle node CPU time. */
  private static final long REST_MS = 2_000;

  private final MonotonicClock clock;
  private final Runnable everyTime;
  private final Set<Watched> calls = ConcurrentHashMap.newKeySet();
  private Thread thread;
  private volatile boolean closed;
  private volatile boolean resting;

  /**
   * @param everyTime run at each check; must return quickly
   */
  CallWatch(MonotonicClock clock, Runnable everyTime) {
    this.clock = clock;
    this.everyTime = everyTime;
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
    }
  }

  /**
   * @param patience asked every {@value #LOOK_EVERY_MS} ms, until it is over
   * @param cutting run once after that; makes the call fail; must not block
   */
  Watched watch(InternalClients.Patience patience, Runnable cutting) {
    Watched call = new Watched(patience, cutting);
    calls.add(call);
    start();
    return call;
  }

  private synchronized void start() {
    if (thread == null && !closed) {
      Thread watching = DaemonThreads.named("call-watch").newThread(this::run);
      watching.start();
      thread = watching;
    } else if (resting) {
      LockSupport.unpark(thread);
    }
  }

  private void lookAtAll() {
    calls.forEach(Watched::look);
    everyTime.run();
  }

  private void run() {
    Runnable look = new RepeatedTask("the watch over calls", this::lookAtAll);
    try {
      while (!closed) {
        look.run();
        resting = true;
        if (calls.isEmpty()) {
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REST_MS));
        }
        resting = false;
        TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
