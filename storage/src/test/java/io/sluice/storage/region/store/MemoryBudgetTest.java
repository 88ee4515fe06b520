package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** How logs that are applied without writers share a node's memory. */
class MemoryBudgetTest {
  private static final long LONG_MS = 3_600_000;

  private static CompletableFuture<Void> apply(
      MemoryBudget budget, Object log, BooleanSupplier calledOff) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            budget.awaitApply(log, calledOff);
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        },
        task -> new Thread(task).start());
  }

  private static void assertWaits(CompletableFuture<Void> applied) {
    Awaitility.await()
        .during(Duration.ofMillis(200))
        .atMost(Duration.ofSeconds(10))
        .until(() -> !applied.isDone());
  }

  @Test
  void whatIsBeingWrittenToFilesIsWaitedFor() {
    MemoryBudget budget = new MemoryBudget(100, LONG_MS);
    budget.take(130);
    budget.leaving(50);
    CompletableFuture<Void> one = apply(budget, "one", () -> false);
    CompletableFuture<Void> other = apply(budget, "other", () -> false);
    assertWaits(one);
    assertWaits(other);
    budget.left(50);
    one.join();
    other.join();
    assertThat(budget.usedBytes()).isEqualTo(80);
  }

  /** The entry that would free its memory comes after the rows that wait for memory. */
  @Test
  void oneLogGoesOnAloneWhenNothingIsWritten() throws Exception {
    MemoryBudget budget = new MemoryBudget(100, LONG_MS);
    budget.take(130);
    budget.awaitApply("one", () -> false);
    CompletableFuture<Void> other = apply(budget, "other", () -> false);
    assertWaits(other);
    budget.awaitApply("one", () -> false);
    budget.leaving(130);
    budget.left(130);
    other.join();
  }

  @Test
  void theNextOneGoesOnWhenItHasComeToItsEnd() throws Exception {
    MemoryBudget budget = new MemoryBudget(100, 1);
    budget.take(130);
    for (String log : List.of("one", "other", "one")) {
      budget.awaitApply(log, () -> false);
    }
    assertThat(budget.usedBytes()).isEqualTo(130);
  }

  @Test
  void aLogThatClosesWaitsNoMore() {
    MemoryBudget budget = new MemoryBudget(100, 1);
    AtomicBoolean closing = new AtomicBoolean();
    budget.take(200);
    budget.leaving(200);
    CompletableFuture<Void> one = apply(budget, "one", closing::get);
    assertWaits(one);
    closing.set(true);
    one.join();
  }

  @Test
  void aLargeEntryLeavesTheReserveToSmallWriters() throws Exception {
    MemoryBudget budget = new MemoryBudget(3_200);

    assertThat(budget.takeWhenRoom(10_000, () -> 0, 0)).isTrue();

    assertThat(budget.takeWhenRoom(100, () -> 0, 0)).as("another large entry").isFalse();
    assertThat(budget.takeWhenRoom(50, () -> 50, 0)).as("a busy region").isFalse();
    for (int region = 0; region < 8; region++) {
      assertThat(budget.takeWhenRoom(50, () -> 0, 0)).isTrue();
    }
    assertThat(budget.takeWhenRoom(50, () -> 0, 0)).as("beyond the reserve").isFalse();
  }
}
