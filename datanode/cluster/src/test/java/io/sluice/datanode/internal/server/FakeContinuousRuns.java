package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.ContinuousQueryRun;

/** Where no continuous query runs. */
public final class FakeContinuousRuns implements ContinuousRuns {
  @Override
  public void run(ContinuousQueryRun run) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void endAbandoned() {}
}
