package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ParallelCallsTest {
  private static final long WAIT_S_MAX = 20;

  private final ParallelCalls calls = new ParallelCalls(2, 2);

  @AfterEach
  void close() {
    calls.close();
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(WAIT_S_MAX, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void callsRunTogetherAndAnswerInOrder() throws Exception {
    CountDownLatch together = new CountDownLatch(3);
    List<Integer> found =
        calls.each(
            List.of(5, 6, 7),
            one -> {
              together.countDown();
              await(together); // sequential calls would wait here forever
              return 10 * one;
            });
    assertThat(found).containsExactly(50, 60, 70);
  }

  @Test
  void noMoreThreadsThanThereAreWorkForOneQuery() throws Exception {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    List<Integer> all = IntStream.range(0, 1_000).boxed().toList();
    assertThat(
            calls.each(
                all,
                one -> {
                  threads.add(Thread.currentThread());
                  return one;
                }))
        .isEqualTo(all);
    assertThat(threads).hasSizeBetween(1, 3);
  }

  @Test
  void whoFindsNoThreadFreeWorksAlone() throws Exception {
    CountDownLatch busy = new CountDownLatch(3);
    CountDownLatch end = new CountDownLatch(1);
    Thread other =
        new Thread(
            () -> {
              try {
                calls.each(
                    List.of(1, 2, 3),
                    one -> {
                      busy.countDown();
                      await(end);
                      return one;
                    });
              } catch (StatusException e) {
                throw new IllegalStateException(e);
              }
            });
    other.start();
    await(busy);
    assertThat(calls.each(List.of(1, 2, 3), one -> Thread.currentThread()))
        .containsOnly(Thread.currentThread());
    end.countDown();
    other.join();
  }

  @Test
  void aFailureEndsAllButWhatIsUnderWay() {
    AtomicInteger begun = new AtomicInteger();
    AtomicInteger ended = new AtomicInteger();
    List<Integer> all = IntStream.range(0, 1_000).boxed().toList();
    CountDownLatch others = new CountDownLatch(2);
    CountDownLatch failing = new CountDownLatch(1);
    assertThatThrownBy(
            () ->
                calls.each(
                    all,
                    one -> {
                      begun.incrementAndGet();
                      if (one == 0) {
                        await(others);
                        ended.incrementAndGet();
                        failing.countDown();
                        throw new StatusException(StatusCode.QUERY_WAS_KILLED, "killed");
                      }
                      others.countDown();
                      await(failing);
                      ended.incrementAndGet();
                      return one;
                    }))
        .isInstanceOf(StatusException.class)
        .hasMessage("killed");
    assertThat(ended).hasValue(begun.get());
  }
}
