package io.sluice.common.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HeapBudgetTest {
  private static final long MB = 1 << 20;

  private static HeapBudget budget(long waitMs) {
    return new HeapBudget(
        new HeapBudget.Limits(
            10 * MB,
            3 * MB,
            waitMs,
            () -> new StatusException(303, "too large"),
            () -> new StatusException(606, "busy")));
  }

  @Test
  void onlyTheOldestRequestMayExceedTheSharedPool() throws Exception {
    HeapBudget budget = budget(1);
    HeapBudget.Lease oldest = budget.lease(MB);
    HeapBudget.Lease second = budget.lease(2 * MB);

    assertThatThrownBy(() -> budget.lease(2 * MB)).hasMessage("busy");
    budget.lease(MB / 8).close();
    oldest.add(9 * MB);
    assertThatThrownBy(() -> oldest.add(1)).hasMessage("too large");

    oldest.close();
    second.add(8 * MB);
    second.close();
    budget.lease(10 * MB).close();
  }

  @Test
  void requestsThatGrowTogetherAllFinish() throws Exception {
    HeapBudget budget = budget(60_000);
    Callable<Void> request =
        () -> {
          try (HeapBudget.Lease lease = budget.lease()) {
            for (int i = 0; i < 10; i++) {
              lease.add(MB);
            }
          }
          return null;
        };
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try {
      for (Future<Void> result : threads.invokeAll(Collections.nCopies(200, request))) {
        assertThat(result).succeedsWithin(Duration.ZERO);
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
