/**
 * Statements that may run for hours, as tasks of this DataNode. Nouns: {@link
 * io.sluice.datanode.task.BackgroundTasks} runs and keeps them, a {@link
 * io.sluice.datanode.task.TaskInfo} is the state of one, a {@link
 * io.sluice.datanode.task.TaskResult} its result.
 *
 * <p>If the client of a task disconnects, the task continues, and a client that sends the same
 * statement again waits for the same task. Results are kept until many later tasks have ended, or
 * the process ends.
 *
 * <p>Independent of statements and the cluster.
 */
package io.sluice.datanode.task;
