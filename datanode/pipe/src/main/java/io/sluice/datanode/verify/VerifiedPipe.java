package io.sluice.datanode.verify;

import io.sluice.common.sync.PipeScope;
import io.sluice.datanode.task.TaskProgress;

/**
 * The pipe whose source and receiver are compared.
 *
 * @param scope what the pipe sends
 * @param feeds progress of the pipe
 * @param task is told the progress of the comparison
 */
public record VerifiedPipe(long number, PipeScope scope, Progress.Feeds feeds, TaskProgress task) {}
