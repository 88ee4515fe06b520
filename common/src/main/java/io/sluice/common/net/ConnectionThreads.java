package io.sluice.common.net;

import io.sluice.common.thread.DaemonThreads;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives each connection of a server a thread, or rejects it. Connections hold their threads for as
 * long as they are open. On a machine that is short of threads, they would otherwise take all of
 * the runtime's workers.
 */
final class ConnectionThreads extends ThreadPoolExecutor {
  private static final int IDLE_SECONDS = 10;

  ConnectionThreads(String name, int connectionsMax) {
    super(
        0,
        connectionsMax,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        DaemonThreads.named(name));
  }

  @Override
  public void execute(Runnable connection) {
    try {
      super.execute(connection);
    } catch (OutOfMemoryError e) {
      throw new RejectedExecutionException("the system refuses another thread", e);
    }
  }
}
