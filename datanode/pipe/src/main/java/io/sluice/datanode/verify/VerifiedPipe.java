package io.sluice.datanode.verify;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.task.TaskProgress;

/**
 * The pipe whose source and receiver are compared.
 *
 * @param scope what the pipe sends
 * @param feeds progress of the pipe
 * @param task is told the progress of the comparison
 * @param times the selected times that are compared
 * @param inheritedBefore rows that precede both this time and the sender's first row of their
 *     device are not compared
 */
public record VerifiedPipe(
    long number,
    PipeScope scope,
    Progress.Feeds feeds,
    TaskProgress task,
    TimeRange times,
    long inheritedBefore) {
  /** Describes a comparison of all selected times. */
  public VerifiedPipe(long number, PipeScope scope, Progress.Feeds feeds, TaskProgress task) {
    this(number, scope, feeds, task, scope.selection().times(), Long.MIN_VALUE);
  }

  /** Returns the same pipe for a comparison of only these times. */
  public VerifiedPipe within(TimeRange wanted) {
    return new VerifiedPipe(number, scope, feeds, task, times.intersect(wanted), inheritedBefore);
  }

  /**
   * Returns the same pipe for a comparison that omits what a predecessor may have sent before a
   * time.
   */
  public VerifiedPipe inheriting(long before) {
    return new VerifiedPipe(number, scope, feeds, task, times, before);
  }

  /** Returns whether only a part of the selected times is compared. */
  boolean isNarrowed() {
    return !times.equals(scope.selection().times());
  }

  /** Returns false for a corrupt file outside the requested time range. */
  boolean concerns(CorruptFile file) {
    return !isNarrowed() || file.times().overlaps(times);
  }
}
