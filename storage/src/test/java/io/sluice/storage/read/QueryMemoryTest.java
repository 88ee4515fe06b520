package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The clock stands still unless a test advances it, so a deadlock does not end by a timeout. */
@Timeout(60)
class QueryMemoryTest {
  private static final long MB = 1 << 20;
  private static final int WAITING_MAX = 8;

  private final AtomicLong nowNs = new AtomicLong();
  private final QueryMemory memory =
      new QueryMemory(new QueryMemory.Options(96 * MB, 80_000, WAITING_MAX), nowNs::get);
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  private static QueryMemory.Share add(QueryMemory.Share share, long megabytes)
      throws StatusException {
    return share.run(
        () -> {
          Reservation.current().add(megabytes * MB);
          return share;
        });
  }

  /** Begins a query that has to wait, and that ends when it has got its memory or an error. */
  private Future<?> waiting(QueryMemory.Share share, long megabytes) {
    int before = memory.waiting();
    Future<?> ended =
        threads.submit(
            () -> {
              try (share) {
                return add(share, megabytes);
              }
            });
    await().until(() -> memory.waiting() == before + 1);
    return ended;
  }

  private void advance(int seconds) {
    nowNs.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void queriesThatGrowStepByStepAllFinishWithinTheLimit() throws Exception {
    AtomicLong most = new AtomicLong();
    List<Future<?>> ended = new ArrayList<>();
    for (int client = 0; client < WAITING_MAX; client++) {
      Random random = new Random(client);
      ended.add(
          threads.submit(
              () -> {
                for (int query = 0; query < 50; query++) {
                  try (QueryMemory.Share share = memory.share()) {
                    for (int step = random.nextInt(20); step >= 0; step--) {
                      add(share, 2);
                      most.accumulateAndGet(memory.usedBytes(), Math::max);
                    }
                  }
                }
                return null;
              }));
    }
    for (Future<?> one : ended) {
      one.get();
    }
    assertThat(most.get()).isBetween(40 * MB, 96 * MB);
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void smallQueriesPassLargeOnesButHaveALimitToo() throws Exception {
    QueryMemory.Share large = add(memory.share(), 96);
    Future<?> next = waiting(memory.share(), 10);
    for (int i = 0; i < 5; i++) {
      add(memory.share(), 2);
    }
    Future<?> small = waiting(memory.share(), 2);

    large.close();

    small.get();
    next.get();
  }

  @Test
  void aLaterQueryDoesNotOvertakeOneThatNeedsMore() throws Exception {
    QueryMemory.Share running = add(memory.share(), 20);
    Future<?> first = waiting(memory.share(), 90);
    Future<?> second = waiting(memory.share(), 10);

    running.close();

    first.get();
    second.get();
  }

  @Test
  void ofTwoQueriesThatWaitForEachOtherTheSmallerFails() throws Exception {
    QueryMemory.Share larger = add(memory.share(), 40);
    Future<?> smaller = waiting(add(memory.share(), 30), 40);

    add(larger, 50);

    assertThatThrownBy(smaller::get).hasMessageContaining("Try again later");
    assertThat(memory.usedBytes()).isEqualTo(90 * MB);
  }

  @Test
  void aQueryStopsWaitingForAClientThatReadsNothing() throws Exception {
    add(memory.share(), 40);
    Future<?> fitting = waiting(memory.share(), 50);
    Future<?> tooLarge = waiting(memory.share(), 60);

    advance(10);

    fitting.get();
    assertThatThrownBy(tooLarge::get).hasMessageContaining("for their clients");
  }

  @Test
  void whatIsTooMuchIsRefusedByTheLimitsName() {
    assertThatThrownBy(() -> add(memory.share(), 97))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("96 MB of dn_query_memory_bytes_max");
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void whoWaitsTooLongOrBehindTooManyIsRefused() throws Exception {
    QueryMemory.Share large = add(memory.share(), 90);
    large.run(
        () -> {
          List<Future<?>> line = new ArrayList<>();
          for (int i = 0; i < WAITING_MAX; i++) {
            line.add(waiting(memory.share(), 20));
          }
          assertThatThrownBy(() -> add(memory.share(), 20))
              .hasMessageContaining("8 queries are already waiting");
          advance(80);
          line.forEach(
              one -> assertThatThrownBy(one::get).hasMessageContaining("waited for 80000 ms"));
          return null;
        });
  }

  @Test
  void aCancelledQueryStopsWaiting() throws Exception {
    add(memory.share(), 90);
    var killed =
        new Cancellation(
            () -> Optional.of(new StatusException(StatusCode.QUERY_WAS_KILLED, "killed")));

    assertThatThrownBy(() -> killed.run(() -> add(memory.share(), 20))).hasMessage("killed");
    assertThat(memory.waiting()).isZero();
  }

  @Test
  void closingAReservationReleasesItsPartsOnce() throws Exception {
    QueryMemory.Share share = add(memory.share(), 1);
    Reservation plan = share.run(Reservation::open);
    Reservation scan = plan.part();
    scan.resize(5 * MB);
    scan.resize(2 * MB);
    assertThat(memory.usedBytes()).isEqualTo(3 * MB);

    plan.close();
    scan.close();

    assertThat(memory.usedBytes()).isEqualTo(MB);
  }
}
