package io.sluice.datanode.write;

import io.sluice.common.thread.WriteGroup;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Lets the calling thread run follow-up tasks while it waits for log entries. Proposing the next
 * entry may block until memory is free; the threads that complete entries must not do that, since
 * completing entries is what frees memory.
 */
final class WaitingCaller implements Executor {
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  /** Waits for {@code done}, running its tasks on this thread. */
  void await(CompletableFuture<?> done) {
    CompletableFuture<?> noticed = done.whenComplete((result, failure) -> tasks.add(() -> {}));
    boolean interrupted = false;
    while (!done.isDone()) {
      if (tasks.isEmpty()) {
        WriteGroup.leave();
      }
      try {
        tasks.take().run();
      } catch (InterruptedException e) {
        // The entries have been proposed already, so their outcome must be reported.
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    noticed.join();
  }
}
