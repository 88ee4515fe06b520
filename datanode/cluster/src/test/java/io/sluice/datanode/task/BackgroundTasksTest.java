package io.sluice.datanode.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundTasksTest {
  private static final TaskResult NOTHING = new TaskResult(List.of(), List.of());

  private final BackgroundTasks tasks = new BackgroundTasks(3, WallClock.SYSTEM);
  private final CountDownLatch release = new CountDownLatch(1);

  @AfterEach
  void close() {
    release.countDown();
    tasks.close();
  }

  private int start(String statement, BackgroundTasks.Work work) throws StatusException {
    return tasks.start(statement, "root", statement, work);
  }

  /** Once released, reports progress until it is asked to stop. */
  private TaskResult held(TaskProgress progress) throws StatusException {
    progress.report("half");
    try {
      release.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    progress.report("whole");
    return NOTHING;
  }

  private TaskInfo info(int id) {
    return tasks.list().stream().filter(task -> task.id() == id).findFirst().orElseThrow();
  }

  @Test
  void theSameStatementWaitsForTheTaskThatRuns() throws Exception {
    int first = start("VERIFY PIPE p", this::held);
    assertThat(start("VERIFY PIPE p", progress -> null)).isEqualTo(first);
    int other = start("VERIFY PIPE q", progress -> NOTHING);
    assertThat(other).isNotEqualTo(first);
    assertThat(BackgroundTasks.node(first)).isEqualTo(3);
    tasks.await(other);
    await().until(() -> info(first).progress().equals("half"));
    assertThatThrownBy(() -> tasks.result(first)).hasMessageContaining("still running: half");
    release.countDown();
    assertThat(tasks.await(first)).isSameAs(NOTHING);
    assertThat(tasks.result(first)).isSameAs(NOTHING);
    assertThat(start("VERIFY PIPE p", progress -> NOTHING)).isNotEqualTo(first);
  }

  /** Its thread is interrupted, as a client's call is when the connection is lost. */
  @Test
  void aTaskOutlivesWhoeverWaits() throws Exception {
    int task = start("SCRUB REGIONS", this::held);
    CompletableFuture<Throwable> waited = new CompletableFuture<>();
    Thread client =
        new Thread(
            () -> {
              try {
                tasks.await(task);
                waited.complete(null);
              } catch (StatusException e) {
                waited.complete(e);
              }
            });
    client.start();
    client.interrupt();
    assertThat(waited.join()).isInstanceOf(StatusException.class);
    assertThat(info(task).state()).isEqualTo(TaskInfo.State.RUNNING);
    release.countDown();
    assertThat(tasks.await(task)).isSameAs(NOTHING);
  }

  @Test
  void stoppedAtItsNextStep() throws Exception {
    int task = start("SCRUB REGIONS", this::held);
    await().until(() -> info(task).progress().equals("half"));
    tasks.stop(task);
    release.countDown();
    assertThatThrownBy(() -> tasks.await(task)).hasMessage("Task 30000 was stopped at: half");
    assertThat(info(task).state()).isEqualTo(TaskInfo.State.STOPPED);
    assertThatThrownBy(() -> tasks.stop(4711)).hasMessageContaining("does not exist");
  }

  @Test
  void failuresAndErrorsAreAnswered() throws Exception {
    StatusException refused = new StatusException(StatusCode.PIPE_ERROR, "the pipe is behind");
    int known =
        start(
            "VERIFY PIPE p",
            progress -> {
              throw refused;
            });
    assertThatThrownBy(() -> tasks.await(known)).isSameAs(refused);
    assertThat(info(known).state()).isEqualTo(TaskInfo.State.FAILED);
    assertThat(info(known).progress()).isEqualTo("the pipe is behind");
    int bug =
        start(
            "VERIFY PIPE q",
            progress -> {
              throw new StackOverflowError("too deep");
            });
    assertThatThrownBy(() -> tasks.await(bug)).hasMessageContaining("too deep");
  }

  @Test
  void theOldestEndedOnesAreForgotten() throws Exception {
    int running = start("SCRUB REGIONS", this::held);
    int last = 0;
    for (int i = 0; i < BackgroundTasks.KEPT_MAX + 5; i++) {
      last = start("VERIFY PIPE p" + i, progress -> NOTHING);
      tasks.await(last);
    }
    assertThat(tasks.list()).hasSize(BackgroundTasks.KEPT_MAX + 1);
    assertThat(info(running).state()).isEqualTo(TaskInfo.State.RUNNING);
    assertThat(tasks.result(last)).isSameAs(NOTHING);
  }

  @Test
  void tooManyAtOnceAreRefused() throws Exception {
    for (int i = 0; i < BackgroundTasks.RUNNING_MAX; i++) {
      start("VERIFY PIPE p" + i, this::held);
    }
    assertThatThrownBy(() -> start("VERIFY PIPE one_more", this::held))
        .hasMessageContaining("the maximum of 16 background tasks");
  }
}
