package io.sluice.datanode.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.Patience;
import io.sluice.common.node.CatalogLease;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CatalogFreshnessTest {
  private final AtomicLong nowMs = new AtomicLong();
  private final AtomicInteger fetches = new AtomicInteger();
  private final Queue<Runnable> queued = new ConcurrentLinkedQueue<>();
  private volatile CatalogFreshness.Fetch configNode = () -> {};
  private volatile boolean deferred;

  private final CatalogFreshness freshness =
      new CatalogFreshness(
          () -> {
            fetches.incrementAndGet();
            configNode.run();
          },
          task -> {
            if (deferred) {
              queued.add(task);
            } else {
              task.run();
            }
          },
          nowMs::get);

  private void failAfter(long durationMs) {
    configNode =
        () -> {
          nowMs.addAndGet(durationMs);
          throw new StatusException(StatusCode.INTERNAL_ERROR, "no answer");
        };
  }

  /** Starts a refresh on another thread and returns once it waits for its fetch. */
  private CompletableFuture<Boolean> waitingRefresh() {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Thread thread = new Thread(() -> result.complete(freshness.refreshIfReachable()));
    thread.start();
    Patience.await()
        .until(() -> result.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return result;
  }

  @Test
  void aValidLeaseCostsNoCall() {
    for (int i = 0; i < 1_000; i++) {
      freshness.renewLease();
    }
    assertThat(fetches).hasValue(1);

    nowMs.addAndGet(CatalogLease.DURATION_MS);
    freshness.renewLease();
    assertThat(fetches).hasValue(2);
  }

  @Test
  void aLeaseInUseIsRenewedInTheBackground() {
    freshness.renewLease();
    deferred = true;
    nowMs.addAndGet(CatalogLease.DURATION_MS - 1);

    freshness.renewLease();

    assertThat(queued).hasSize(1);
  }

  @Test
  void waitingRequestsShareOneFetch() {
    deferred = true;
    CompletableFuture<Boolean> first = waitingRefresh();
    CompletableFuture<Boolean> second = waitingRefresh();
    assertThat(queued).hasSize(1);

    queued.remove().run();

    assertThat(first.join()).isTrue();
    assertThat(second.join()).isTrue();
  }

  @Test
  void aRequestDoesNotAcceptAFetchThatBeganBeforeIt() {
    deferred = true;
    Queue<CompletableFuture<Boolean>> late = new ConcurrentLinkedQueue<>();
    configNode = () -> late.add(waitingRefresh());
    CompletableFuture<Boolean> early = waitingRefresh();

    queued.remove().run();

    assertThat(early.join()).isTrue();
    assertThat(late.element()).isNotDone();
    configNode = () -> {};
    queued.remove().run();
    assertThat(late.element().join()).isTrue();
  }

  @Test
  void afterATimeoutRequestsDoNotWaitUntilHeartbeatsResume() {
    failAfter(CatalogFreshness.REFRESH_WAIT_MS_MAX);
    assertThat(freshness.refreshIfReachable()).isFalse();
    deferred = true;
    assertThat(waitingRefresh()).isCompletedWithValue(false);

    configNode = () -> {};
    freshness.heartbeatReceived();

    CompletableFuture<Boolean> afterwards = waitingRefresh();
    queued.remove().run();
    assertThat(afterwards.join()).isTrue();
  }

  @Test
  void afterARefusedConnectionEachRequestMakesItsOwnAttempt() {
    failAfter(0);
    assertThat(freshness.refreshIfReachable()).isFalse();
    nowMs.addAndGet(60_000);
    configNode = () -> {};
    deferred = true;

    CompletableFuture<Boolean> later = waitingRefresh();
    queued.remove().run();

    assertThat(later.join()).isTrue();
  }

  @Test
  void writesDoNotCallAnUnreachableConfigNodeForEachRow() {
    failAfter(0);
    for (int i = 0; i < 1_000; i++) {
      freshness.renewLease();
    }
    assertThat(fetches).hasValue(1);
  }
}
