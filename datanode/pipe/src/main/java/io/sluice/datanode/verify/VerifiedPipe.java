package io.sluice.datanode.verify;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.task.TaskProgress;

/**
 * The pipe whose source and receiver are compared.
 *
 * @param scope what the pipe sends
 * @param feeds progress of the pipe
 * @param task is told the progress of the comparison
 * @param times the selected times that are compared
 */
public record VerifiedPipe(
    long number, PipeScope scope, Progress.Feeds feeds, TaskProgress task, TimeRange times) {
  /** Describes a comparison of all selected times. */
  public VerifiedPipe(long number, PipeScope scope, Progress.Feeds feeds, TaskProgress task) {
    this(number, scope, feeds, task, scope.selection().times());
  }

  /** Returns the same pipe for a comparison of only these times. */
  public VerifiedPipe within(TimeRange wanted) {
    return new VerifiedPipe(number, scope, feeds, task, times.intersect(wanted));
  }
}
