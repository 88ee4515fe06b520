package io.sluice.common.thread;

import static io.sluice.common.Patience.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneTest {
  private static final long WAIT_MS = 60_000;

  private final CountDownLatch released = new CountDownLatch(1);
  private final List<String> events = new CopyOnWriteArrayList<>();

  private void block() {
    events.add(Thread.currentThread().getName());
    try {
      released.await();
    } catch (InterruptedException e) {
      events.add("interrupted");
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void runsUpToItsLimitQueuesUpToItsLimitAndRejectsTheRest() {
    Lane lane = Lane.of("test", 2, 1);
    for (int i = 0; i < 3; i++) {
      lane.execute(this::block);
    }
    assertThatThrownBy(() -> lane.execute(this::block))
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessage("test is full");
    await().until(() -> events.size() >= 2);
    Lane other = Lane.serial("other");
    other.execute(() -> events.add("other"));
    assertThat(other.drain(WAIT_MS)).isTrue();
    assertThat(events).containsExactly("test", "test", "other");

    assertThat(lane.drain(1)).isFalse();
    released.countDown();
    assertThat(lane.drain(WAIT_MS)).isTrue();
    assertThat(events).containsExactly("test", "test", "other", "test");
    assertThat(lane.offer(this::block)).isFalse();
  }

  @Test
  void aSerialLaneKeepsTheOrderAlsoAfterAFailure() {
    Lane lane = Lane.serial("test");
    List<Integer> order = new ArrayList<>();
    lane.execute(
        () -> {
          throw new InternalError("on purpose");
        });
    IntStream.range(0, 50_000).forEach(i -> lane.execute(() -> order.add(i)));
    assertThat(lane.drain(WAIT_MS)).isTrue();
    assertThat(order).isEqualTo(IntStream.range(0, 50_000).boxed().toList());
  }

  @Test
  void shutdownNowInterruptsOnlyTheTasksOfThatLane() {
    Lane lane = Lane.serial("test");
    Lane other = Lane.serial("other");
    lane.execute(this::block);
    lane.execute(() -> events.add("discarded"));
    other.execute(this::block);
    await().until(() -> events.size() == 2);

    assertThat(lane.shutdownNow()).hasSize(1);
    assertThat(lane.drain(WAIT_MS)).isTrue();
    released.countDown();
    assertThat(other.drain(WAIT_MS)).isTrue();
    assertThat(events).containsExactlyInAnyOrder("test", "other", "interrupted");
  }

  /** An interrupt would close a file channel that the next task reads. */
  @Test
  void anInterruptDoesNotReachTheNextTask() throws Exception {
    Lane lane = Lane.serial("test");
    lane.execute(this::block);
    lane.execute(() -> Thread.currentThread().interrupt());
    var interrupted = lane.submit(() -> Thread.currentThread().isInterrupted());
    released.countDown();
    assertThat(interrupted.get(60, SECONDS)).isFalse();
  }

  @Test
  void aRepeatedTaskSurvivesItsFailuresAndNeverPilesUp() {
    Lane lane = Lane.of("test", 4, 0);
    AtomicInteger failures = new AtomicInteger();
    lane.repeat(0, 1, this::block);
    lane.repeat(
        0,
        1,
        () -> {
          if (failures.incrementAndGet() == 1) {
            throw new InternalError("on purpose");
          }
        });
    await().until(() -> failures.get() > 20 && !events.isEmpty());
    assertThat(events).containsExactly("test");
    lane.shutdownNow();
  }

  @Test
  void aTimerThatIsCancelledWhileItWaitsInTheLaneDoesNotRun() {
    Lane lane = Lane.serial("test");
    lane.execute(this::block);
    Lane.Timer cancelled = lane.schedule(0, () -> events.add("cancelled"));
    lane.schedule(0, () -> events.add("due"));
    await().until(() -> lane.tasks() == 3);
    cancelled.cancel();
    released.countDown();
    await().until(() -> lane.tasks() == 0);
    assertThat(events).containsExactly("test", "due");
  }

  @Test
  void noTaskIsLostWhileTheSystemRefusesThreads() {
    AtomicInteger refusals = new AtomicInteger(2);
    ThreadFactory scarce =
        task -> {
          if (refusals.getAndDecrement() > 0) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return DaemonThreads.named("scarce").newThread(task);
        };
    Lane lane = new Lane(new NodeRuntime(scarce), "test", 1, 0);
    lane.execute(() -> events.add("done"));
    assertThat(lane.drain(WAIT_MS)).isTrue();
    assertThat(events).containsExactly("done");
  }

  @Test
  void aTimeoutCompletesOnlyTheCopy() throws Exception {
    CompletableFuture<String> slow = new CompletableFuture<>();
    CompletableFuture<String> patient = NodeRuntime.orAfter(WAIT_MS, "late", slow);
    assertThat(NodeRuntime.orAfter(1, "late", slow).get(60, SECONDS)).isEqualTo("late");
    slow.complete("result");
    assertThat(patient).isCompletedWithValue("result");
  }
}
