package io.sluice.confignode.senders;

import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.confignode.core.metadata.Sender;
import java.util.UUID;

/** Converts between senders and the structs of {@code cluster.thrift}. */
final class SenderConverter {
  private SenderConverter() {}

  static Sender.Profile profile(SenderPipe pipe) {
    return new Sender.Profile(
        UUID.fromString(pipe.getClusterId()),
        pipe.getClusterName(),
        pipe.getName(),
        pipe.getNumber(),
        pipe.getCreatedAtMs(),
        pipe.getPrefix(),
        pipe.getHeartbeatIntervalSeconds());
  }

  static Sender.Peer peer(SenderPeer peer) {
    return new Sender.Peer(
        peer.getAddress(), peer.getUser(), peer.getCertificate(), peer.getVersion());
  }

  /** An IoTDB sender may not tell when its pipe was created. */
  private static long createdAtMs(Sender sender) {
    long toldMs = sender.profile().pipeCreatedAtMs();
    return toldMs == 0 ? sender.activity().firstContactMs() : toldMs;
  }

  static SenderPipe pipe(Sender sender) {
    Sender.Profile profile = sender.profile();
    return new SenderPipe(
        profile.clusterId().toString(),
        profile.clusterName(),
        profile.pipe(),
        profile.pipeNumber(),
        createdAtMs(sender),
        profile.prefix(),
        profile.heartbeatIntervalSeconds());
  }

  static SenderInfo info(Sender sender) {
    Sender.Peer peer = sender.peer();
    Sender.Activity activity = sender.activity();
    SenderInfo info =
        new SenderInfo(
                pipe(sender),
                new SenderPeer(peer.address(), peer.user(), peer.certificate(), peer.version()),
                SenderState.valueOf(sender.state().name()),
                sender.cause(),
                activity.lastContactMs())
            .setStatus(PipeStatus.valueOf(sender.status().name()))
            .setRetired(sender.retired());
    if (activity.lastDataMs() != 0) {
      info.setLastDataMs(activity.lastDataMs());
    }
    Sender.Backlog backlog = activity.backlog();
    return backlog == null
        ? info
        : info.setBacklog(
            new SenderBacklog(backlog.bytes(), backlog.unsealedRows(), backlog.seconds())
                .setLiveSeconds(backlog.liveSeconds()));
  }
}
