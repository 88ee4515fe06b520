package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.rpc.ContinuousQueryRunResp;

/** Where no continuous query runs. */
public final class FakeContinuousRuns implements ContinuousRuns {
  @Override
  public ContinuousQueryRunResp run(ContinuousQueryRun run) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void endAbandoned() {}
}
