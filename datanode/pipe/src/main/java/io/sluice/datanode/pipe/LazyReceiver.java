package io.sluice.datanode.pipe;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.verify.Receiver;
import io.sluice.datanode.verify.SwapSearch;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.List;

/** Connects to a pipe's receiver at the first use, and at most once. Not thread-safe. */
final class LazyReceiver implements SwapSearch.Connection, AutoCloseable {
  private final Receiver.Reaching receivers;
  private final long pipeNumber;
  private final LocalRegion region;
  private Receiver receiver;
  private StatusException failure;

  LazyReceiver(Receiver.Reaching receivers, long pipeNumber, LocalRegion region) {
    this.receivers = receivers;
    this.pipeNumber = pipeNumber;
    this.region = region;
  }

  @Override
  public Receiver open() throws StatusException {
    if (receiver == null && failure == null) {
      try {
        receiver = receivers.reach(pipeNumber, region.id(), region.database(), List::of);
      } catch (StatusException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return receiver;
  }

  @Override
  public void close() {
    if (receiver != null) {
      receiver.close();
    }
  }
}
