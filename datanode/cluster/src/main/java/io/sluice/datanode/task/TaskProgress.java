package io.sluice.datanode.task;

import io.sluice.common.status.StatusException;

/** Receives the progress of a task. */
@FunctionalInterface
public interface TaskProgress {
  /**
   * @param done progress so far, for the operator
   * @throws StatusException when the task was stopped
   */
  void report(String done) throws StatusException;
}
