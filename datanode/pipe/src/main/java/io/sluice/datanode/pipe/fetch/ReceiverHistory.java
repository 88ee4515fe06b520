package io.sluice.datanode.pipe.fetch;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.task.TaskProgress;

/** The data that the receivers of this cluster's pipes hold. Thread-safe. */
@FunctionalInterface
public interface ReceiverHistory {
  /**
   * The result of a fetch.
   *
   * @param points how many were stored
   * @param skippedPoints how many were left out because this cluster had a value for their time
   * @param bytes exchanged with the receiver, in both directions
   */
  record Fetched(long series, long points, long skippedPoints, long bytes) {}

  /** Copies the points of a time range to this cluster. They are durable on return. */
  Fetched fetch(long pipeNumber, PipeScope scope, TimeRange times, TaskProgress progress)
      throws StatusException;
}
