package io.sluice.confignode.raft;

import io.sluice.common.net.CallBacks;
import io.sluice.common.net.NodeTls;
import io.sluice.common.raft.InboundWatch;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.metadata.ClusterImage;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks the other ConfigNodes whether they can connect to this one, and answers the same question.
 * Thread-safe.
 */
public final class MetadataPeers implements AutoCloseable {
  private final String clusterId;
  private final int self;
  private final Supplier<ClusterImage> image;
  private final CallBacks<ConfigNodeService.Client> callBacks;
  private final MovedPeers moved;
  private final InboundWatch watch = new InboundWatch(this::ask);

  MetadataPeers(
      UUID clusterId, int self, Supplier<ClusterImage> image, MovedPeers moved, NodeTls tls) {
    this.moved = moved;
    this.clusterId = clusterId.toString();
    this.self = self;
    this.image = image;
    this.callBacks = new CallBacks<>(new ConfigNodeService.Client.Factory(), tls);
  }

  void tick(long nowMs) {
    watch.tick(others(), nowMs);
  }

  /** Returns whether a quorum of ConfigNodes cannot connect to this one. */
  boolean isCutOff() {
    return watch.isCutOffFrom(others());
  }

  private Set<Integer> others() {
    return image.get().nodes().configNodes().keySet().stream()
        .filter(node -> node != self)
        .collect(Collectors.toSet());
  }

  private Optional<Endpoint> addressOf(int node) {
    return moved
        .find(node)
        .map(member -> new Endpoint(member.internal().host(), member.internal().port()));
  }

  private CompletableFuture<Optional<Boolean>> ask(int node) {
    return addressOf(node)
        .map(
            peer ->
                callBacks.ask(
                    peer,
                    client ->
                        client.callBack(clusterId, self).getCode() != StatusCode.DISPATCH_ERROR))
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
  }

  /** Connects to a ConfigNode that has asked for it. Blocks. */
  public Status callBack(String itsClusterId, int node) {
    Optional<Endpoint> address = addressOf(node);
    if (!itsClusterId.equals(clusterId) || address.isEmpty()) {
      return new Status(StatusCode.ILLEGAL_PARAMETER, "ConfigNode " + node + " is unknown here");
    }
    return new Status(
        callBacks.reaches(address.get(), ConfigNodeService.Client::identify)
            ? StatusCode.SUCCESS
            : StatusCode.DISPATCH_ERROR,
        "");
  }

  @Override
  public void close() {
    callBacks.close();
  }
}
