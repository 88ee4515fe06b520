package io.sluice.datanode.routing;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the cancellation of this thread's query on to a node that reads for it. */
record RemoteCancellation(
    DataNodeLocation node, InternalClients<DataNodeService.Client> clients, Executor executor) {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteCancellation.class);

  /** If the query has been cancelled, tells the node in the background and throws. */
  void check(long readId) throws StatusException {
    try {
      Cancellation.check();
    } catch (StatusException cancelled) {
      try {
        executor.execute(() -> tell(readId));
      } catch (RejectedExecutionException busy) {
        tell(readId);
      }
      throw cancelled;
    }
  }

  private void tell(long readId) {
    try {
      clients.callIdempotent(node.getInternal(), client -> client.cancelRead(readId));
    } catch (TException e) {
      LOG.debug(
          "DataNode {} is unreachable or older than 0.6.0, and finishes its read", node.getId(), e);
    }
  }
}
