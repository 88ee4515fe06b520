package io.sluice.sim.replica;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.sim.SimWorld;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The threads of one simulated process. A task that waits runs the simulation's other events on its
 * own stack, so it continues only after the tasks that began later have returned.
 */
final class SimRuntime implements HostRuntime {
  private final ReplicaCluster cluster;
  private final SimWorld<ReplicaFault> world;
  private final Pool chores = new Pool(1, 2);
  private final Pool flusher = new Pool(4, 30);
  private final Pool answers = new Pool(4, 2);
  private final Pool copies = new Pool(16, 5);
  private final Pool mergers = new Pool(2, 150);
  private final Pool restarts = new Pool(1, 5);
  private boolean ended;

  SimRuntime(ReplicaCluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world;
  }

  /** Starts its tasks in order, each after a delay. */
  private final class Pool implements Executor {
    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final long delayMsMax;
    private int idleThreads;

    Pool(int threads, long delayMsMax) {
      this.idleThreads = threads;
      this.delayMsMax = delayMsMax;
    }

    @Override
    public void execute(Runnable task) {
      queue.add(task);
      boolean slow = delayMsMax > 10 && world.strikes(ReplicaFault.SLOW_TASK, 0.02);
      world.after(world.between(0, slow ? 20 * delayMsMax : delayMsMax), this::runNext);
    }

    private void runNext() {
      if (!ended && idleThreads == 0) {
        world.after(20, this::runNext);
      } else if (!ended) {
        occupy(() -> cluster.inBackground(queue.remove()));
      }
    }

    void occupy(Runnable task) {
      ignoreInterrupt();
      idleThreads--;
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        if (!ended) {
          cluster.truth.violated("a task has thrown " + e, e);
        }
      } finally {
        idleThreads++;
      }
    }
  }

  /**
   * Runs a call that takes the lock of the replicas' lifecycle, which one thread cannot contend
   * for.
   */
  void withoutRestarts(Runnable call) {
    restarts.occupy(call);
  }

  /** An interrupt is meant for one task, but all tasks share the simulation's thread. */
  static void ignoreInterrupt() {
    var _ = Thread.interrupted();
  }

  boolean alive() {
    return !ended;
  }

  @Override
  public MonotonicClock clock() {
    return world::nowMs;
  }

  @Override
  public Executor chores() {
    return chores;
  }

  @Override
  public Executor flusher() {
    return flusher;
  }

  @Override
  public Executor answers() {
    return answers;
  }

  @Override
  public Executor copies() {
    return copies;
  }

  @Override
  public Executor mergers() {
    return mergers;
  }

  @Override
  public Executor restarts() {
    return restarts;
  }

  @Override
  public void schedule(long delayMs, Runnable task) {
    world.after(
        delayMs,
        () -> {
          if (!ended) {
            chores.occupy(task);
          }
        });
  }

  @Override
  public void repeat(long pauseMs, Runnable task) {
    schedule(
        pauseMs,
        () -> {
          task.run();
          repeat(pauseMs, task);
        });
  }

  @Override
  public void scrub(LongSupplier step) {
    copies.execute(() -> world.after(step.getAsLong(), () -> scrub(step)));
  }

  @Override
  public boolean await(CompletableFuture<?> future, long waitMs) {
    return await(future::isDone, waitMs);
  }

  boolean await(BooleanSupplier done, long waitMs) {
    world.runUntil(() -> ended || done.getAsBoolean(), world.nowMs() + waitMs);
    return done.getAsBoolean();
  }

  @Override
  public void close() {
    ended = true;
  }
}
