package io.sluice.datanode.statement.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.pipe.SinkProbe;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sync.sender.config.SinkTarget;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the new address of a sink leads to the cluster that its pipes send to (ADR 54). */
public final class SinkMove {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final ConfigNodeClient configNode;
  private final ClusterRegions regions;
  private final SinkProbe probe;

  public SinkMove(ConfigNodeClient configNode, ClusterRegions regions, SinkProbe probe) {
    this.configNode = configNode;
    this.regions = regions;
    this.probe = probe;
  }

  /**
   * Adds the address to {@code change}, together with the cluster that must answer there.
   *
   * @return a warning for the client if the address could not be checked, otherwise an empty string
   * @throws StatusException if another cluster answers at the address
   */
  String addTo(PipeSinkChange change, PipeSinkInfo sink, SinkTarget after) throws StatusException {
    HostPort address = after.address();
    HostPort old = new HostPort(sink.getHost(), sink.getPort());
    if (address.equals(old)) {
      return "";
    }
    regions.features().require(Feature.SINK_MOVES);
    change.setAddress(new Endpoint(address.host(), address.port()));
    Optional<UUID> expected = hasPipes(sink) ? receiverOf(sink, old) : Optional.empty();
    if (expected.isEmpty()) {
      return "";
    }
    change.setReceiverCluster(expected.get().toString());
    UUID found;
    try {
      found = probe.clusterAt(after);
    } catch (IOException e) {
      String warning =
          "The new address %s could not be checked: %s. The pipes continue when cluster %s answers there."
              .formatted(address, e.getMessage(), expected.get());
      LOG.warn(warning);
      return warning;
    }
    if (!found.equals(expected.get())) {
      throw SinkAttributes.refused(
          ("Cannot move PIPESINK [%s] to %s because another cluster answers there: it is cluster"
                  + " %s, but the sink's pipes send to cluster %s. Correct the address. To send all"
                  + " data to the other cluster, create another sink and pipe.")
              .formatted(sink.getName(), address, found, expected.get()));
    }
    return "";
  }

  private boolean hasPipes(PipeSinkInfo sink) throws StatusException {
    PipesResp answer = configNode.call(node -> node.getPipes(""));
    RemoteFailure.check(answer.getStatus());
    return answer.getPipes().stream()
        .anyMatch(view -> view.getPipe().getSink().getName().equals(sink.getName()));
  }

  /** Returns the cluster that the sink's pipes send to, or empty if they have never connected. */
  private Optional<UUID> receiverOf(PipeSinkInfo sink, HostPort old) throws StatusException {
    if (sink.isSetReceiverCluster()) {
      return Optional.of(UUID.fromString(sink.getReceiverCluster()));
    }
    Optional<UUID> remembered = probe.lastClusterAt(old);
    if (remembered.isPresent() || regions.catalog().getDataNodes().size() <= 1) {
      return remembered;
    }
    // Other DataNodes may have sent data, although this one has not.
    SinkTarget before = SinkTargets.of(sink);
    try {
      return Optional.of(probe.clusterAt(before));
    } catch (IOException e) {
      if (probe.isIotdb(before)) {
        return Optional.empty();
      }
      throw SinkAttributes.refused(
          ("Cannot move PIPESINK [%s] because this DataNode has never reached its receiver, and the"
                  + " old address does not answer: %s. Run the statement at a DataNode that SHOW"
                  + " PIPE ... DETAILS lists. If the pipe has never connected, drop it first.")
              .formatted(sink.getName(), e.getMessage()));
    }
  }
}
