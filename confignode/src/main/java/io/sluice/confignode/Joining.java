package io.sluice.confignode;

import io.sluice.common.config.HostPort;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.RegisterConfigNodeReq;
import io.sluice.common.rpc.RegisterConfigNodeResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.thrift.ImageConverter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers this ConfigNode at the leader, wherever that is. */
final class Joining implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Joining.class);
  private static final int CONNECT_MS_MAX = 3_000;
  private static final int CALL_MS_MAX = 15_000;
  private static final int PAUSE_MS = 500;

  private final InternalClients<ConfigNodeService.Client> clients;
  private final MonotonicClock clock;

  Joining(NodeTls tls, MonotonicClock clock) {
    this.clients =
        new InternalClients<>(
            new ConfigNodeService.Client.Factory(), tls, CONNECT_MS_MAX, CALL_MS_MAX);
    this.clock = clock;
  }

  record Joined(UUID clusterId, int nodeId, Map<String, String> settings) {}

  /**
   * Asks {@code nodes} and those they point to until one that leads answers.
   *
   * @param processId drawn when this process started
   * @throws RefusedException when the leader does not take this node
   * @throws IOException in one readable line: nobody led in time
   */
  Joined register(
      List<HostPort> nodes,
      String clusterName,
      ConfigNodeLocation self,
      UUID clusterId,
      long processId,
      long timeoutMs)
      throws IOException, InterruptedException {
    RegisterConfigNodeReq request =
        new RegisterConfigNodeReq(clusterName, self)
            .setProcessId(processId)
            .setFeatureLevel(FeatureLevels.SUPPORTED);
    if (clusterId != null) {
      request.setClusterId(clusterId.toString());
    }
    Backoff backoff = Backoff.within(clock, timeoutMs, PAUSE_MS);
    String last = "none was asked";
    while (!backoff.expired()) {
      Deque<Endpoint> toAsk = new ArrayDeque<>();
      nodes.forEach(node -> toAsk.add(ImageConverter.endpoint(node)));
      for (int asked = 0; !toAsk.isEmpty() && asked <= nodes.size(); asked++) {
        Endpoint node = toAsk.pop();
        try {
          RegisterConfigNodeResp answer =
              clients.callIdempotent(node, client -> client.registerConfigNode(request));
          int code = answer.getStatus().getCode();
          if (code == StatusCode.SUCCESS) {
            return new Joined(
                UUID.fromString(answer.getClusterId()), answer.getNodeId(), answer.getSettings());
          } else if (code == StatusCode.ILLEGAL_PARAMETER && speaksFor(node, clusterId)) {
            throw new RegistrationRefusedException(
                answer.getStatus().getMessage(), answer.isRemoved());
          } else if (answer.getStatus().isSetLeader()) {
            toAsk.push(answer.getStatus().getLeader());
          }
          last = answer.getStatus().getMessage();
        } catch (TException e) {
          last = node.getHost() + ":" + node.getPort() + ": " + e;
        }
      }
      LOG.debug("not registered yet: {}", last);
      backoff.pause();
    }
    throw new IOException(
        "no leading ConfigNode among " + nodes + " answered in " + timeoutMs + " ms: " + last);
  }

  /** Another cluster at the address of a member must not end this node. */
  private boolean speaksFor(Endpoint node, UUID clusterId) throws TException {
    return clusterId == null
        || clients
            .callIdempotent(node, client -> client.identify())
            .getClusterId()
            .equals(clusterId.toString());
  }

  @Override
  public void close() {
    clients.close();
  }
}
