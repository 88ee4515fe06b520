package io.sluice.datanode.membership;

import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.util.List;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes a busy leading ConfigNode from one that hangs: while a call waits for its answer,
 * the other ConfigNodes are asked whether one of them leads. A call is abandoned only when that is
 * so, not after a fixed time, since statements that visit every DataNode may take long. One search
 * at a time, however many calls wait. Thread-safe.
 */
final class SuccessorProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SuccessorProbe.class);
  private static final int CONNECT_MS_MAX = 500;
  private static final int ANSWER_MS_MAX = 1_500;

  private final Supplier<List<Endpoint>> configNodes;
  private final long suspectMs;
  private final MonotonicClock clock;
  private final InternalClients<ConfigNodeService.Client> clients;
  private final Lane executor = Lane.of("successor-probe", 1, 0);
  private volatile Found found;

  private record Found(Endpoint leader, long atMs) {}

  /**
   * @param suspectMs time without an answer before the others are asked
   */
  SuccessorProbe(
      Supplier<List<Endpoint>> configNodes, NodeTls tls, long suspectMs, MonotonicClock clock) {
    this.clients =
        new InternalClients<>(
            new ConfigNodeService.Client.Factory(), tls, CONNECT_MS_MAX, ANSWER_MS_MAX);
    this.configNodes = configNodes;
    this.suspectMs = suspectMs;
    this.clock = clock;
  }

  private boolean succeeded(Endpoint node, long sinceMs) {
    Found now = found;
    return now != null && now.atMs() >= sinceMs && !now.leader().equals(node);
  }

  /** The patience of a call to {@code node} that begins now. */
  InternalClients.Patience patience(Endpoint node) {
    long startedAtMs = clock.nowMs();
    return waitedMs -> {
      if (waitedMs < suspectMs) {
        return false;
      }
      if (succeeded(node, startedAtMs)) {
        return true;
      }
      executor.offer(() -> look(node));
      return false;
    };
  }

  private void look(Endpoint suspect) {
    for (Endpoint other : configNodes.get()) {
      if (!other.equals(suspect) && leads(other)) {
        LOG.info("ConfigNode {} leads now; {} does not answer", other, suspect);
        found = new Found(other, clock.nowMs());
        return;
      }
    }
  }

  private boolean leads(Endpoint node) {
    try {
      return clients.callIdempotent(node, client -> client.lead().getCode()) == StatusCode.SUCCESS;
    } catch (TException e) {
      LOG.debug("ConfigNode {} does not say whether it leads", node, e);
      return false;
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
    clients.close();
  }
}
