package io.sluice.confignode.controller;

import io.sluice.common.status.StatusException;
import io.sluice.confignode.raft.NotLeadingException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the leader's background work. A task derives its next step from the metadata, so nothing
 * is stored, and its owner requests it again at each tick for as long as it is due. A task runs
 * once at a time, and each new reason for waiting is logged once. Thread-safe.
 */
final class Reconciler {
  private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

  /** A healthy task also waits briefly, for example for the heartbeat that names a new leader. */
  static final int TICKS_BEFORE_STUCK = 5;

  private final Executor workers;
  private final Map<String, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
  private final Map<String, String> reasons = new ConcurrentHashMap<>();
  private final Map<String, Integer> waitedTicks = new ConcurrentHashMap<>();
  private final Set<String> requested = ConcurrentHashMap.newKeySet();

  /** One step of a task. It may block. An exception is a reason to wait. */
  @FunctionalInterface
  interface Step {
    Outcome run() throws IOException, StatusException, NotLeadingException, InterruptedException;
  }

  /** How a step has ended. */
  record Outcome(boolean advanced, Optional<String> reason) {
    /** Nothing remains to be done before the next tick. */
    static final Outcome DONE = new Outcome(false, Optional.empty());

    /** The next step follows at once. */
    static final Outcome ADVANCED = new Outcome(true, Optional.empty());

    static Outcome waiting(String reason) {
      return new Outcome(false, Optional.of(reason));
    }
  }

  Reconciler(Executor workers) {
    this.workers = workers;
  }

  /**
   * Starts a task unless it is running.
   *
   * @param task identifies it, and begins the sentence that is logged
   */
  void start(String task, Step step) {
    var unused = attempt(task, step);
  }

  /**
   * Like {@link #start}. The result completes, never exceptionally, when the task is done or waits.
   */
  CompletableFuture<Void> attempt(String task, Step step) {
    return attempt(task, workers, step);
  }

  /** The same on other threads. */
  CompletableFuture<Void> attempt(String task, Executor executor, Step step) {
    requested.add(task);
    var attempt = new CompletableFuture<Void>();
    CompletableFuture<Void> earlier = running.putIfAbsent(task, attempt);
    if (earlier != null) {
      return earlier;
    }
    executor.execute(
        () -> {
          try {
            drive(task, step);
          } finally {
            running.remove(task);
            attempt.complete(null);
          }
        });
    return attempt;
  }

  private void drive(String task, Step step) {
    try {
      Outcome outcome;
      do {
        outcome = step.run();
        outcome
            .reason()
            .ifPresentOrElse(
                reason -> waits(task, reason),
                () -> {
                  reasons.remove(task);
                  waitedTicks.remove(task);
                });
      } while (outcome.advanced());
    } catch (IOException | StatusException e) {
      waits(task, String.valueOf(e.getMessage()));
      LOG.debug("{} has failed", task, e);
    } catch (NotLeadingException e) {
      LOG.debug("{} is left to the next leader", task, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (isNew(task, e.toString())) {
        LOG.error("{} has met an internal error", task, e);
      }
    }
  }

  private void waits(String task, String reason) {
    if (isNew(task, reason)) {
      LOG.warn("{} waits: {}", task, reason);
    }
  }

  private boolean isNew(String task, String reason) {
    return !reason.equals(reasons.put(task, reason));
  }

  boolean isRunning(String task) {
    return running.containsKey(task);
  }

  /** Returns why a task cannot proceed, once it has waited for a few ticks. */
  Optional<String> reason(String task) {
    return Optional.ofNullable(reasons.get(task))
        .filter(any -> waitedTicks.getOrDefault(task, 0) >= TICKS_BEFORE_STUCK);
  }

  /** Forgets the tasks that were not requested since the previous call. */
  void endTick() {
    reasons.keySet().retainAll(requested);
    requested.clear();
    waitedTicks.keySet().retainAll(reasons.keySet());
    reasons.keySet().forEach(task -> waitedTicks.merge(task, 1, Integer::sum));
  }
}
