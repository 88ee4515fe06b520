package io.sluice.datanode.verify;

import io.sluice.datanode.task.TaskProgress;

/**
 * The pipe whose source and receiver are compared.
 *
 * @param startTimeMs points before it are not sent
 * @param feeds progress of the pipe
 * @param task is told the progress of the comparison
 */
public record VerifiedPipe(
    long number, long startTimeMs, Progress.Feeds feeds, TaskProgress task) {}
