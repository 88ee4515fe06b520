package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.rpc.ContinuousQueryRunResp;
import io.sluice.common.status.StatusException;

/** What the leading ConfigNode has run of continuous queries here. Thread-safe. */
public interface ContinuousRuns {
  /**
   * Begins the run unless it is under way, and waits for its end, but not for long.
   *
   * @throws StatusException 1193 when it goes on; else why it failed
   */
  ContinuousQueryRunResp run(ContinuousQueryRun run) throws StatusException;

  /** Ends runs that nobody has asked for in a while: another node does them. */
  void endAbandoned();
}
