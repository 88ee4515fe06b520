package io.sluice.common.metrics;

import io.sluice.common.thread.DaemonThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * Runs each HTTP exchange on a separate thread. An exchange reads and writes with blocking calls,
 * so a stalled client occupies a thread. When all threads are occupied, the oldest exchange is
 * interrupted, which closes its connection; a new request therefore never waits. Thread-safe.
 */
final class ExchangeThreads implements Executor {
  static final int THREADS_MAX = 32;

  private final ThreadFactory factory = DaemonThreads.named("metrics-http");

  /** Oldest first. */
  private final Deque<Thread> threads = new ArrayDeque<>();

  @Override
  public synchronized void execute(Runnable exchange) {
    threads.removeIf(thread -> !thread.isAlive());
    if (threads.size() == THREADS_MAX) {
      threads.remove().interrupt();
    }
    Thread thread = factory.newThread(exchange);
    thread.start();
    threads.add(thread);
  }

  synchronized void interruptAll() {
    threads.forEach(Thread::interrupt);
  }
}
