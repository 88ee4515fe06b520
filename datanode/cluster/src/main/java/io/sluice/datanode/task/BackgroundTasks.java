package io.sluice.datanode.task;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.WallClock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this node's tasks, each on a thread of its own, and keeps their results. Thread-safe. */
public final class BackgroundTasks implements TaskTable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundTasks.class);

  /** Limit of running tasks, each of which reads files at full speed. */
  static final int RUNNING_MAX = 16;

  /** Limit of ended tasks that are kept; the oldest are removed first. */
  static final int KEPT_MAX = 50;

  /** Ids per node; they are reused after as many tasks. */
  private static final int IDS_PER_NODE = 10_000;

  private final int nodeId;
  private final WallClock clock;
  private final Lane threads = Lane.of("background-task", RUNNING_MAX, Lane.UNLIMITED);

  /** By id, the latest last. Guarded by this. */
  private final Map<Integer, Task> tasks = new LinkedHashMap<>();

  private int started;

  /** The work of a task. */
  @FunctionalInterface
  public interface Work {
    TaskResult run(TaskProgress progress) throws StatusException;
  }

  public BackgroundTasks(int nodeId, WallClock clock) {
    this.nodeId = nodeId;
    this.clock = clock;
  }

  /** The DataNode that runs a task, from the task's id. */
  public static int node(int task) {
    return task / IDS_PER_NODE;
  }

  /**
   * Starts a task, unless one with an equal key is running.
   *
   * @param key identifies the task
   * @return its id
   * @throws StatusException when too many run
   */
  public synchronized int start(String key, String user, String statement, Work work)
      throws StatusException {
    int running = 0;
    for (Task task : tasks.values()) {
      if (!task.ended()) {
        if (task.key.equals(key)) {
          return task.id;
        }
        running++;
      }
    }
    if (running >= RUNNING_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "This DataNode already runs the maximum of "
              + RUNNING_MAX
              + " background tasks. Wait for one to finish; see SHOW TASKS.");
    }
    forgetOldest();
    int id = nodeId * IDS_PER_NODE + started++ % IDS_PER_NODE;
    Task task = new Task(id, key, user, statement, clock.nowMs());
    tasks.remove(task.id);
    tasks.put(task.id, task);
    threads.execute(() -> run(task, work));
    return task.id;
  }

  private void forgetOldest() {
    long ended = tasks.values().stream().filter(Task::ended).count();
    Iterator<Task> oldest = tasks.values().iterator();
    while (ended >= KEPT_MAX) {
      if (oldest.next().ended()) {
        oldest.remove();
        ended--;
      }
    }
  }

  private void run(Task task, Work work) {
    try {
      TaskResult result = work.run(done -> progress(task, done));
      end(task, result, null);
    } catch (StatusException e) {
      end(task, null, e);
    } catch (RuntimeException | Error e) {
      LOG.error("Task {} ({}) failed", task.id, task.statement, e);
      String why = task.statement + " failed: " + e;
      end(task, null, new StatusException(StatusCode.INTERNAL_ERROR, why, e));
    }
  }

  private synchronized void progress(Task task, String done) throws StatusException {
    if (task.stopping) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Task "
              + task.id
              + " was stopped"
              + (task.progress.isEmpty() ? "" : " at: ")
              + task.progress);
    }
    task.progress = done;
  }

  /** One of the last two is null. */
  private synchronized void end(Task task, TaskResult result, StatusException failure) {
    task.result = result;
    task.failure = failure;
    task.endedAtMs = clock.nowMs();
    if (failure == null) {
      task.state = TaskInfo.State.FINISHED;
    } else {
      task.state = task.stopping ? TaskInfo.State.STOPPED : TaskInfo.State.FAILED;
      task.progress = failure.getMessage();
    }
    notifyAll();
  }

  /**
   * Waits until a task has finished.
   *
   * @throws StatusException if the task failed, or if this thread was interrupted; the task itself
   *     then continues
   */
  public synchronized TaskResult await(int id) throws StatusException {
    Task task = task(id);
    try {
      while (!task.ended()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.INTERNAL_ERROR, "this node is closing", e);
    }
    return task.found();
  }

  @Override
  public synchronized List<TaskInfo> list() {
    List<TaskInfo> all = new ArrayList<>();
    tasks.values().forEach(task -> all.add(task.info()));
    return all;
  }

  @Override
  public synchronized TaskResult result(int id) throws StatusException {
    Task task = task(id);
    if (!task.ended()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Task "
              + id
              + " is still running"
              + (task.progress.isEmpty() ? "" : ": ")
              + task.progress);
    }
    return task.found();
  }

  @Override
  public synchronized void stop(int id) throws StatusException {
    task(id).stopping = true;
  }

  private Task task(int id) throws StatusException {
    Task task = tasks.get(id);
    if (task == null) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "Task " + id + " does not exist (a DataNode forgets its tasks when it restarts)");
    }
    return task;
  }

  /** Tasks end at their next step. */
  @Override
  public void close() {
    synchronized (this) {
      tasks.values().forEach(task -> task.stopping = true);
    }
    threads.shutdownNow();
  }

  /** Guarded by the tasks' table, but for what is final. */
  private static final class Task {
    private final int id;
    private final String key;
    private final String user;
    private final String statement;
    private final long startedAtMs;
    private TaskInfo.State state = TaskInfo.State.RUNNING;
    private String progress = "";
    private long endedAtMs;
    private boolean stopping;

    /** While it runs both are null, afterwards one of them. */
    private TaskResult result;

    private StatusException failure;

    private Task(int id, String key, String user, String statement, long startedAtMs) {
      this.id = id;
      this.key = key;
      this.user = user;
      this.statement = statement;
      this.startedAtMs = startedAtMs;
    }

    private boolean ended() {
      return state != TaskInfo.State.RUNNING;
    }

    private TaskInfo info() {
      return new TaskInfo(id, user, statement, state, startedAtMs, endedAtMs, progress);
    }

    private TaskResult found() throws StatusException {
      if (failure != null) {
        throw failure;
      }
      return result;
    }
  }
}
