package io.sluice.datanode.task;

/**
 * The state of a task.
 *
 * @param id unique in the cluster, see {@link BackgroundTasks#node}
 * @param statement in normalized spelling
 * @param endedAtMs 0 while it runs
 * @param progress so far, or the reason of its failure
 */
public record TaskInfo(
    int id,
    String user,
    String statement,
    State state,
    long startedAtMs,
    long endedAtMs,
    String progress) {

  public enum State {
    RUNNING,
    FINISHED,
    FAILED,
    STOPPED
  }
}
