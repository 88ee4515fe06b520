package io.sluice.common.thread;

import io.sluice.common.time.MonotonicClock;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A named share of the {@link NodeRuntime}: it runs a limited number of tasks at once, and a
 * limited number wait in order. A lane owns no thread, so an idle one costs nothing, and a blocked
 * one does not delay any other. A task that throws is logged. Thread-safe.
 */
public final class Lane extends AbstractExecutorService {
  /** For a queue that its producers limit, for example to one task per connection. */
  public static final int UNLIMITED = Integer.MAX_VALUE;

  private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

  private final NodeRuntime runtime;
  private final String name;
  private final int runningMax;
  private final long tasksMax;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private final Set<Thread> running = new HashSet<>();
  private final Set<Timer> timers = new HashSet<>();

  /** Workers that were requested and have not left yet. */
  private int workers;

  private boolean shutdown;

  Lane(NodeRuntime runtime, String name, int runningMax, int waitingMax) {
    this.runtime = runtime;
    this.name = name;
    this.runningMax = runningMax;
    this.tasksMax = (long) runningMax + waitingMax;
  }

  /** Creates a lane that rejects a task when {@code waitingMax} others are waiting. */
  public static Lane of(String name, int runningMax, int waitingMax) {
    return new Lane(NodeRuntime.PROCESS, name, runningMax, waitingMax);
  }

  /** Creates a lane that runs one task at a time. Each sees the effects of the one before. */
  public static Lane serial(String name) {
    return of(name, 1, UNLIMITED);
  }

  @Override
  public void execute(Runnable task) {
    if (!offer(task)) {
      throw new RejectedExecutionException(name + (isShutdown() ? " is closed" : " is full"));
    }
  }

  /** Submits a task. Returns false if the lane is full or shut down. */
  public boolean offer(Runnable task) {
    return add(task, tasksMax);
  }

  /** Submits a task after a delay, unless the lane is shut down by then. */
  public Timer schedule(long delayMs, Runnable task) {
    return arm(new Timer(task, 0), delayMs);
  }

  /**
   * Submits a task after a delay and then at each interval, until the lane is shut down. A turn is
   * skipped if the previous one has not ended.
   */
  public Timer repeat(long delayMs, long intervalMs, Runnable task) {
    return arm(new Timer(task, intervalMs), delayMs);
  }

  /** Returns the number of tasks that are running or waiting. */
  public synchronized int tasks() {
    return running.size() + waiting.size();
  }

  private boolean add(Runnable task, long limit) {
    synchronized (this) {
      if (shutdown || tasks() >= limit) {
        return false;
      }
      waiting.add(task);
      if (workers >= Math.min(runningMax, tasks())) {
        return true;
      }
      workers++;
    }
    runtime.start(this::work);
    return true;
  }

  private void work() {
    Thread worker = Thread.currentThread();
    worker.setName(name);
    for (Runnable task = next(worker); task != null; task = next(worker)) {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        LOG.error("A task of {} failed", name, e);
      }
    }
    worker.setName(NodeRuntime.IDLE);
  }

  /** Returns null when the worker is to leave. An interrupt never reaches a later task. */
  private synchronized Runnable next(Thread worker) {
    Thread.interrupted();
    Runnable task = waiting.poll();
    if (task == null) {
      running.remove(worker);
      workers--;
      notifyAll();
    } else {
      running.add(worker);
    }
    return task;
  }

  private synchronized Timer arm(Timer timer, long delayMs) {
    if (!shutdown) {
      timers.add(timer);
      timer.alarm = runtime.after(delayMs, timer::fire);
    }
    return timer;
  }

  /** Rejects new tasks and cancels the timers. Tasks that were submitted still run. */
  @Override
  public synchronized void shutdown() {
    shutdown = true;
    List.copyOf(timers).forEach(Timer::cancel);
    notifyAll();
  }

  /** Shuts down and discards the waiting tasks, but lets the running ones finish. */
  public synchronized List<Runnable> discardWaiting() {
    shutdown();
    List<Runnable> discarded = List.copyOf(waiting);
    waiting.clear();
    return discarded;
  }

  @Override
  public synchronized List<Runnable> shutdownNow() {
    running.forEach(Thread::interrupt);
    return discardWaiting();
  }

  /** Shuts down and waits for the tasks. Returns false if some remain; none is interrupted. */
  public boolean drain(long waitMs) {
    shutdown();
    try {
      return awaitTermination(waitMs, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Like {@link #drain}, but then interrupts or discards the tasks that remain. */
  public void stop(long waitMs) {
    if (!drain(waitMs)) {
      shutdownNow();
    }
  }

  @Override
  public synchronized boolean isShutdown() {
    return shutdown;
  }

  @Override
  public synchronized boolean isTerminated() {
    return shutdown && tasks() == 0;
  }

  @Override
  public synchronized boolean awaitTermination(long timeout, TimeUnit unit)
      throws InterruptedException {
    Backoff deadline = Backoff.deadline(MonotonicClock.SYSTEM, unit.toMillis(timeout));
    for (long leftMs = deadline.leftMs();
        !isTerminated() && leftMs > 0;
        leftMs = deadline.leftMs()) {
      wait(leftMs);
    }
    return isTerminated();
  }

  /** A task that is due later. The lane accepts it even if it is full. */
  public final class Timer {
    private final Runnable task;

    /** Zero for a task that runs once. */
    private final long intervalMs;

    private Future<?> alarm;
    private volatile boolean submitted;

    private Timer(Runnable task, long intervalMs) {
      this.task = task;
      this.intervalMs = intervalMs;
    }

    /** Prevents further runs. A run that has begun continues. */
    public void cancel() {
      synchronized (Lane.this) {
        if (timers.remove(this)) {
          alarm.cancel(false);
        }
      }
    }

    private void fire() {
      synchronized (Lane.this) {
        if (intervalMs > 0 && timers.contains(this)) {
          alarm = runtime.after(NodeRuntime.untilNextTurn(intervalMs), this::fire);
        }
      }
      if (!submitted) {
        submitted = true;
        add(this::run, Long.MAX_VALUE);
      }
    }

    private void run() {
      try {
        if (begin()) {
          task.run();
        }
      } finally {
        submitted = false;
      }
    }

    private boolean begin() {
      synchronized (Lane.this) {
        return intervalMs == 0 ? timers.remove(this) : timers.contains(this);
      }
    }
  }
}
