package io.sluice.confignode.controller;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.IdentityResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a process started with a copy of a living node's folder. A node that says it listens
 * elsewhere than recorded is taken for moved only if none of its id answers where it was.
 */
public final class DuplicateNodeCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DuplicateNodeCheck.class);

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls dataNodes;
  private final InternalClients<ConfigNodeService.Client> configNodes;
  private final NodeHealth health;
  private final WallClock wallClock;

  DuplicateNodeCheck(
      Supplier<ClusterImage> image,
      DataNodeCalls dataNodes,
      NodeHealth health,
      WallClock wallClock,
      NodeTls tls,
      int timeoutMs) {
    this.image = image;
    this.dataNodes = dataNodes;
    this.configNodes =
        new InternalClients<>(new ConfigNodeService.Client.Factory(), tls, timeoutMs, timeoutMs);
    this.health = health;
    this.wallClock = wallClock;
  }

  /**
   * @param claimed as the process that registers describes itself
   * @param processId as it drew it; empty when it did not say
   * @throws StatusException when another process is that DataNode, and answers
   */
  public void check(DataNodeMember claimed, OptionalLong processId) throws StatusException {
    ClusterImage now = image.get();
    DataNodeMember known = now.nodes().dataNodes().get(claimed.id());
    if (known == null || known.internal().equals(claimed.internal())) {
      return;
    }
    HeartbeatResp answer = heartbeat(known).orElse(null);
    if (answer == null) {
      LOG.info("DataNode {} moves from {} to {}", known.id(), known.internal(), claimed.internal());
      health.forget(known.id());
      return;
    }
    boolean same =
        answer.isSetProcessId()
            && processId.isPresent()
            && answer.getProcessId() == processId.getAsLong();
    if (isOf(answer, claimed.id()) && !same) {
      throw duplicate("DataNode", claimed.id(), known.internal(), claimed.internal());
    }
  }

  /**
   * Returns the other DataNodes that are recorded at the addresses to which a member has moved, but
   * do not answer. Restored nodes can exchange their addresses.
   */
  public List<DataNodeMember> displacedBy(DataNodeMember claimed) {
    ClusterImage now = image.get();
    return now.nodes().dataNodes().values().stream()
        .filter(other -> now.nodes().dataNodes().containsKey(claimed.id()))
        .filter(other -> other.id() != claimed.id() && claimed.sharesAddressWith(other))
        .filter(other -> heartbeat(other).filter(answer -> isOf(answer, other.id())).isEmpty())
        .toList();
  }

  private Optional<HeartbeatResp> heartbeat(DataNodeMember node) {
    HeartbeatReq question = ImageConverter.heartbeat(image.get(), wallClock.nowMs());
    try {
      return Optional.of(dataNodes.probe(node, client -> client.heartbeat(question)));
    } catch (TException e) {
      LOG.debug("DataNode {} does not answer at {}", node.id(), node.internal(), e);
      return Optional.empty();
    }
  }

  private static boolean isOf(HeartbeatResp answer, int node) {
    return answer.getStatus().getCode() == StatusCode.SUCCESS && answer.getNodeId() == node;
  }

  /** Like the check of a DataNode. */
  public void check(ConfigNodeMember claimed, OptionalLong processId) throws StatusException {
    ConfigNodeMember known = image.get().nodes().configNodes().get(claimed.id());
    if (known == null || known.internal().equals(claimed.internal())) {
      return;
    }
    IdentityResp answer;
    try {
      answer =
          configNodes.callFresh(
              ImageConverter.endpoint(known.internal()), client -> client.identify());
    } catch (TException e) {
      LOG.info(
          "ConfigNode {} moves from {} to {}", known.id(), known.internal(), claimed.internal());
      LOG.debug("how it did not answer there", e);
      return;
    }
    boolean itsId =
        answer.getNodeId() == claimed.id()
            && answer.getClusterId().equals(ImageConverter.clusterId(image.get()));
    boolean same = processId.isPresent() && processId.getAsLong() == answer.getProcessId();
    if (itsId && !same) {
      throw duplicate("ConfigNode", claimed.id(), known.internal(), claimed.internal());
    }
  }

  private static StatusException duplicate(String kind, int id, HostPort known, HostPort claimed) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER,
        kind
            + " "
            + id
            + " is already running at "
            + known
            + ". The process at "
            + claimed
            + " was started with a copy of its directory. Stop one of them. A new node"
            + " needs an empty directory. To keep the copy of a standalone node, run ./sluice"
            + " new-identity on it.");
  }

  @Override
  public void close() {
    configNodes.close();
  }
}
