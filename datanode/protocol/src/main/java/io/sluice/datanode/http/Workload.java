package io.sluice.datanode.http;

/** A kind of request. Each kind has its own workers, so that it cannot delay the others. */
public enum Workload {
  /**
   * Can run for a minute. Few may wait, because each holds a connection and a session that a writer
   * may need, even after its client has given up.
   */
  QUERY(16, 128),

  /** A data link. The memory for responses has room for two results of the largest size. */
  LINK(2, 32),
  /** A statement other than a query, which may be an INSERT. */
  COMMAND(16, 128),

  /** Rows that are not SQL. Only the limit of connections bounds those that wait. */
  WRITE(16, Integer.MAX_VALUE),

  /** Needs no session and never waits for the cluster. */
  ANONYMOUS(2, Integer.MAX_VALUE);

  final int runningMax;
  final int waitingMax;

  Workload(int runningMax, int waitingMax) {
    this.runningMax = runningMax;
    this.waitingMax = waitingMax;
  }
}
