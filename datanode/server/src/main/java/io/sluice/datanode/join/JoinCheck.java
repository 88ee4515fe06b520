package io.sluice.datanode.join;

import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.tls.PeerCertificate;
import io.sluice.datanode.statement.pipe.SinkTargets;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * Rejects, before the token is used, a join that could not send or that would stop another pipe.
 */
record JoinCheck(OwnCluster cluster, ManagedCertificates managed, JoinRequest request) {
  private static final String START_OVER =
      " To start over, run DROP PIPE to_cloud and DROP PIPESINK cloud at this edge.";

  /** Makes the checks that do not need the cloud. */
  void ofBox() throws StatusException, RejectedException {
    if (cluster.catalog().catalog().getDataNodesSize() > 1) {
      throw new RejectedException(
          "Only a cluster with one DataNode can join with a token. Create the sink and the pipe with SQL.");
    }
    String prefix = BoxName.prefix(request.name());
    for (PipeInfo pipe : cluster.pipes()) {
      PipeSinkInfo sink = pipe.getSink();
      boolean sameSink = sink.getName().equals(BoxName.SINK);
      if (pipe.getName().equals(BoxName.PIPE)) {
        if (managed.isUsedBy(sink)
            && managed.boxName().filter(name -> !name.equals(request.name())).isPresent()) {
          throw new RejectedException(
              "This edge has joined as %1$s. To repeat that join, pass --name %1$s. If this is a copy of that edge, run DROP PIPE to_cloud after ./sluice new-identity."
                  .formatted(managed.boxName().get()));
        }
        if (!sameSink || !PipeScopeConverter.of(pipe).prefix().toString().equals(prefix)) {
          throw new RejectedException(
              "This edge already has a pipe %s that does not send to %s through the sink %s."
                      .formatted(BoxName.PIPE, prefix, BoxName.SINK)
                  + START_OVER);
        }
      } else if (SinkTargets.of(sink).address().equals(request.cloud())) {
        throw inTheWay(pipe, "already sends to this cloud");
      } else if (sameSink || managed.isUsedBy(sink)) {
        throw inTheWay(
            pipe, "uses the sink " + sink.getName() + ", whose credentials a join would replace");
      }
    }
  }

  /** Makes the checks that need the verified facts of the cloud. */
  void against(CloudFacts cloud) throws IOException, StatusException, RejectedException {
    TimePrecision own = cluster.catalog().index().precision();
    if (cloud.precision().filter(own::isFinerThan).isPresent()) {
      throw new RejectedException(
          "This edge stores timestamps in %s, which a cloud in %s cannot accept. Set up the edge with timestamp_precision=%s."
              .formatted(
                  own.plural(), cloud.precision().get().plural(), cloud.precision().get().word()));
    }
    if (cluster.sink().filter(managed::isUsedBy).isPresent()
        && !managed.trustsAny(cloud.authorities())
        && cloud
            .builtIn()
            .filter(
                issuer ->
                    PeerCertificate.hasSigned(issuer, managed.box().orElseThrow().certificate()))
            .isEmpty()) {
      throw new RejectedException(
          "This edge has joined a cloud with another authority than that of the token."
              + START_OVER);
    }
    if (cloud.clusterId().isPresent()) {
      checkReceivers(cloud.clusterId().get());
    }
  }

  private void checkReceivers(UUID cloud) throws StatusException, RejectedException {
    if (cluster
        .sink()
        .map(PipeSinkInfo::getReceiverCluster)
        .filter(pinned -> !pinned.equals(cloud.toString()))
        .isPresent()) {
      throw new RejectedException(
          "The sink cloud of this edge belongs to another cluster." + START_OVER);
    }
    for (PipeInfo pipe : cluster.pipes()) {
      Optional<UUID> receiver = receiverOf(pipe.getSink());
      if (!pipe.getName().equals(BoxName.PIPE) && receiver.equals(Optional.of(cloud))) {
        throw inTheWay(pipe, "already sends to this cloud");
      }
      if (pipe.getName().equals(BoxName.PIPE) && !receiver.orElse(cloud).equals(cloud)) {
        throw new RejectedException(
            "The pipe %s of this edge sends to another cluster, %s."
                    .formatted(BoxName.PIPE, receiver.get())
                + START_OVER);
      }
    }
  }

  private Optional<UUID> receiverOf(PipeSinkInfo sink) {
    return Optional.ofNullable(sink.getReceiverCluster())
        .map(UUID::fromString)
        .or(() -> cluster.service().sinkProbe().lastClusterAt(SinkTargets.of(sink).address()));
  }

  private RejectedException inTheWay(PipeInfo pipe, String why) {
    return new RejectedException(
        "The pipe %1$s %2$s. To replace it, wait until it has sent everything, run DROP PIPE %1$s at this edge, and join again. The new pipe then sends the stored data to %3$s."
            .formatted(pipe.getName(), why, BoxName.prefix(request.name())));
  }
}
