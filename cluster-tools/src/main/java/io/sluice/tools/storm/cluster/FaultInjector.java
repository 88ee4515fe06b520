package io.sluice.tools.storm.cluster;

import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Times one fault on a separate thread, so that it also ends while the caller waits for an answer
 * from the failed node. Confined to the thread that creates it.
 */
public final class FaultInjector {
  private final Fault fault;
  private final CountDownLatch released = new CountDownLatch(1);
  private final FutureTask<Void> task;

  /**
   * Starts a fault. One that leaves the edge intact lasts at least until {@link #awaitEnd}.
   *
   * @param delayMs before the fault begins; with 0 it is in effect when this constructor returns
   * @param durationMs the minimum time between its beginning and its end
   */
  public FaultInjector(Deployment deployment, Fault fault, int delayMs, int durationMs)
      throws IOException, InterruptedException {
    this.fault = fault;
    if (delayMs == 0) {
      fault.begin(deployment);
    }
    task =
        new FutureTask<>(
            () -> {
              if (delayMs > 0) {
                TimeUnit.MILLISECONDS.sleep(delayMs);
                fault.begin(deployment);
              }
              TimeUnit.MILLISECONDS.sleep(durationMs);
              if (!fault.affectsEdge()) {
                released.await();
              }
              fault.end(deployment);
              return null;
            });
    new Thread(task, "fault").start();
  }

  public Fault fault() {
    return fault;
  }

  /** Lets the fault end and waits until it has. Fails if a node does not start again. */
  public void awaitEnd() throws InterruptedException, ViolationException {
    released.countDown();
    try {
      task.get();
    } catch (ExecutionException e) {
      throw new ViolationException("no recovery from " + fault.describe(), e.getCause());
    }
  }
}
