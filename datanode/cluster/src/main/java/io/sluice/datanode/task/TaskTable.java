package io.sluice.datanode.task;

import io.sluice.common.status.StatusException;
import java.util.List;

/** The running and ended tasks of one node or of all nodes. Thread-safe. */
public interface TaskTable {
  /** The latest last. */
  List<TaskInfo> list();

  /**
   * The result of a task.
   *
   * @throws StatusException with the task's failure; also while it runs, and when it does not exist
   */
  TaskResult result(int id) throws StatusException;

  /**
   * Ends a task at its next step; an ended task does not change.
   *
   * @throws StatusException when there is none
   */
  void stop(int id) throws StatusException;
}
