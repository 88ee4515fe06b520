package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.thread.RateLimiter;
import io.sluice.common.time.RetryDelay;
import io.sluice.datanode.replication.core.DiskPlan;
import io.sluice.datanode.replication.group.Damage;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.replica.HostRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the disks of a node: it reports the logs on a failed one, and executes the {@link
 * DiskPlan}.
 */
final class DiskKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(DiskKeeper.class);

  /** The log is closed for the rest once a pass has copied no more than this. */
  private static final long LAST_PASS_BYTES = 16L << 20;

  private static final int PASSES_MAX = 8;

  /** An attempt may close the log, so the pause after a failure grows long. */
  private static final RetryDelay PAUSE = new RetryDelay(5_000, 3_600_000);

  private final DataDisks disks;
  private final HostedReplicas replicas;
  private final ReplicaLifecycle lifecycle;
  private final HostRuntime runtime;
  private final AtomicBoolean checking = new AtomicBoolean();
  private final AtomicBoolean moving = new AtomicBoolean();
  private volatile RateLimiter limit = RateLimiter.NONE;
  private volatile BooleanSupplier enabled = () -> false;
  private volatile String lastFailure = "";
  private volatile long pauseMs;
  private volatile long endedAtMs;

  DiskKeeper(
      DataDisks disks, HostedReplicas replicas, ReplicaLifecycle lifecycle, HostRuntime runtime) {
    this.disks = disks;
    this.replicas = replicas;
    this.lifecycle = lifecycle;
    this.runtime = runtime;
  }

  void moveWhile(BooleanSupplier allowed, RateLimiter rate) {
    limit = rate;
    enabled = allowed;
  }

  /** Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // The next tick tries again.
  void tick() {
    if (checking.compareAndSet(false, true)) {
      run(runtime.restarts(), lifecycle::removeOutdated)
          .handle((done, failure) -> failure)
          .thenCompose(ignored -> run(runtime.copies(), this::check))
          .whenComplete((done, failure) -> checking.set(false));
    }
  }

  /**
   * Raft would keep appending to its open files, and new ones would be created below the mount
   * point.
   */
  void closeUnmounted() {
    for (ReplicatedLog log : replicas.running()) {
      try {
        disks.of(log.id()).requireMounted();
      } catch (IOException e) {
        log.failed("its disk does not work", e);
      }
    }
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private static CompletableFuture<Void> run(Executor executor, Task task) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    try {
      executor.execute(
          () -> {
            try {
              task.run();
              done.complete(null);
            } catch (IOException | RuntimeException e) {
              done.completeExceptionally(e);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
              done.complete(null);
            }
          });
    } catch (RejectedExecutionException busy) {
      done.completeExceptionally(busy);
    }
    return done;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Its last stage handles a failure.
  private void check() {
    disks.all().forEach(DataDisk::examine);
    Map<DataDisk, DiskPlan.Space> working =
        disks.spaces(disks.all().stream().filter(DataDisk::isUsable).toList());
    List<DiskPlan.Log<DataDisk>> logs = new ArrayList<>();
    for (ReplicatedLog log : replicas.running()) {
      DataDisk disk = disks.of(log.id());
      if (!working.containsKey(disk) && !working.isEmpty()) {
        // Raft does not notice while it appends to a file that is open.
        log.failed("its disk does not work", new IOException("cannot write to " + disk));
      } else {
        logs.add(
            new DiskPlan.Log<>(
                log.id(),
                disk,
                log.fileBytes(),
                log.bytes(),
                log.copyProgress().isEmpty() && log.impairedRegions().isEmpty()));
      }
    }
    boolean due = pauseMs == 0 || runtime.clock().nowMs() - endedAtMs >= pauseMs;
    if (due && enabled.getAsBoolean() && moving.compareAndSet(false, true)) {
      interrupted(working.keySet(), logs)
          .or(() -> DiskPlan.next(working, logs))
          .map(move -> move(new LogMirror(move.log(), disks.of(move.log()), move.to())))
          .orElse(CompletableFuture.completedFuture(null))
          .thenCompose(moved -> run(runtime.copies(), () -> deleteCopies(working.keySet())))
          .whenComplete((done, failure) -> ended(failure));
    }
  }

  private CompletableFuture<Void> move(LogMirror mirror) {
    return run(runtime.copies(), () -> copyAhead(mirror))
        .thenCompose(copied -> run(runtime.restarts(), () -> lifecycle.move(mirror)));
  }

  private static void deleteCopies(Set<DataDisk> working) throws IOException {
    for (DataDisk disk : working) {
      DurableFiles.deleteTree(disk.moving());
    }
  }

  private void ended(Throwable failure) {
    String text = failure == null ? "" : Damage.describe(failure.getCause());
    if (failure != null && !text.equals(lastFailure)) {
      LOG.warn("A log cannot be moved to another disk yet: {}", text);
    }
    lastFailure = text;
    endedAtMs = runtime.clock().nowMs();
    pauseMs = failure == null ? 0 : PAUSE.following(pauseMs);
    moving.set(false);
  }

  /** Returns a move that has begun, unless its target has filled up since. */
  private static Optional<DiskPlan.Move<DataDisk>> interrupted(
      Set<DataDisk> working, List<DiskPlan.Log<DataDisk>> logs) {
    for (DataDisk to : working) {
      for (DiskPlan.Log<DataDisk> log : logs) {
        if (log.movable()
            && !log.disk().equals(to)
            && !to.isFull()
            && Files.exists(to.moving().resolve(log.id().toString()))) {
          return Optional.of(new DiskPlan.Move<>(log.id(), to));
        }
      }
    }
    return Optional.empty();
  }

  private void copyAhead(LogMirror mirror) throws IOException {
    int passes = 1;
    while (mirror.copySealed(limit) > LAST_PASS_BYTES && passes < PASSES_MAX) {
      passes++;
    }
  }
}
