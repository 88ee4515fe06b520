package io.sluice.confignode.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.confignode.controller.Reconciler.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReconcilerTest {
  private final Queue<Runnable> work = new ArrayDeque<>();
  private final Reconciler tasks = new Reconciler(work::add);

  @Test
  void aTaskRunsOnceAtATimeUntilItWaits() {
    var outcomes = new ArrayDeque<>(List.of(Outcome.ADVANCED, Outcome.waiting("no leader")));
    tasks.start("move", outcomes::remove);
    CompletableFuture<Void> joined = tasks.attempt("move", outcomes::remove);
    assertThat(work).hasSize(1);
    assertThat(joined).isNotDone();

    work.remove().run();
    assertThat(joined).isCompleted();
    assertThat(outcomes).isEmpty();
    assertThat(tasks.reason("move")).as("after a short wait").isEmpty();

    repeat(() -> Outcome.waiting("no leader"));
    assertThat(tasks.reason("move")).contains("no leader");

    tasks.start("move", () -> Outcome.DONE);
    work.remove().run();
    assertThat(tasks.reason("move")).isEmpty();
  }

  @Test
  void aFailureIsAReasonUntilTheTaskIsNoLongerRequested() {
    repeat(
        () -> {
          throw new IllegalStateException("broken");
        });
    assertThat(tasks.isRunning("move")).isFalse();
    assertThat(tasks.reason("move").orElseThrow()).contains("broken");

    tasks.endTick();
    assertThat(tasks.reason("move")).isEmpty();
  }

  private void repeat(Reconciler.Step step) {
    for (int tick = 0; tick < Reconciler.TICKS_BEFORE_STUCK; tick++) {
      tasks.start("move", step);
      work.remove().run();
      tasks.endTick();
    }
  }
}
