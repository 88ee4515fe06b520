package io.sluice.confignode.service;

import io.sluice.common.node.PrecisionCheck;
import io.sluice.common.rpc.FeatureLevelInfo;
import io.sluice.common.rpc.MetadataVersions;
import io.sluice.common.rpc.RegisterConfigNodeReq;
import io.sluice.common.rpc.RegisterConfigNodeResp;
import io.sluice.common.rpc.RegisterDataNodeReq;
import io.sluice.common.rpc.RegisterDataNodeResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.core.command.CheckedRegistration;
import io.sluice.confignode.core.command.NodeCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.raft.Decider;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.thrift.CatalogConverter;
import io.sluice.confignode.thrift.ImageConverter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Nodes that join the cluster, or come back and say where they listen now: each is answered with
 * what it has to know of the cluster.
 */
final class Registration {
  private final MetadataGroup group;

  Registration(MetadataGroup group) {
    this.group = group;
  }

  RegisterConfigNodeResp configNode(LeaderTasks leader, RegisterConfigNodeReq req)
      throws StatusException, NotLeadingException, InterruptedException, IOException {
    leader
        .featureLevels()
        .checkRegistration(req.getLocation().getId(), req.getProcessId(), req.getFeatureLevel());
    leader
        .duplicateNodeCheck()
        .check(
            ImageConverter.member(req.getLocation()),
            processId(req.isSetProcessId(), req.getProcessId()));
    Decider.Decided decided =
        leader.decide(
            new NodeCommand.RegisterConfigNode(
                req.getClusterName(),
                clusterId(req.getClusterId()),
                ImageConverter.member(req.getLocation()),
                List.copyOf(group.members().voting().keySet())));
    int id =
        find(decided, MetadataRecord.ConfigNodeSet.class)
            .map(set -> set.node().id())
            .orElse(req.getLocation().getId());
    leader.processRegistered(id, req.getProcessId(), req.getFeatureLevel());
    return new RegisterConfigNodeResp(new Status(StatusCode.SUCCESS, ""))
        .setClusterId(ImageConverter.clusterId(decided.image()))
        .setNodeId(id)
        .setConfigNodes(ImageConverter.configNodes(decided.image()));
  }

  RegisterDataNodeResp dataNode(LeaderTasks leader, RegisterDataNodeReq req)
      throws StatusException, NotLeadingException, InterruptedException {
    PrecisionCheck.require(
        TimePrecision.ofWord(req.getTimestampPrecision()),
        group.currentImage().identity().orElseThrow().precision());
    leader
        .featureLevels()
        .checkRegistration(req.getLocation().getId(), req.getProcessId(), req.getFeatureLevel());
    leader
        .duplicateNodeCheck()
        .check(
            ImageConverter.member(req.getLocation()),
            processId(req.isSetProcessId(), req.getProcessId()));
    if (ImageConverter.clusterId(group.image()).equals(req.getClusterId())) {
      for (DataNodeMember former :
          leader.duplicateNodeCheck().displacedBy(ImageConverter.member(req.getLocation()))) {
        leader.decide(new NodeCommand.ReleaseAddresses(former));
      }
    }
    MetadataVersions received = req.isSetReceived() ? req.getReceived() : new MetadataVersions();
    Decider.Decided decided =
        leader.decide(
            new CheckedRegistration(
                new NodeCommand.RegisterDataNode(
                    req.getClusterName(),
                    clusterId(req.getClusterId()),
                    ImageConverter.member(req.getLocation())),
                received.getCatalog(),
                received.getPipeTable(),
                req.getStoredPipeTableVersion()));
    int id =
        find(decided, MetadataRecord.DataNodeSet.class)
            .map(set -> set.node().id())
            .orElse(req.getLocation().getId());
    leader.processRegistered(id, req.getProcessId(), req.getFeatureLevel());
    FeatureLevelInfo features = leader.features().toWire();
    leader.nodeRegistered(id);
    ClusterImage image = group.image();
    return new RegisterDataNodeResp(new Status(StatusCode.SUCCESS, ""))
        .setNowMs(WallClock.SYSTEM.nowMs())
        .setClusterId(ImageConverter.clusterId(decided.image()))
        .setNodeId(id)
        .setCatalog(CatalogConverter.whole(image).setFeatures(features))
        .setPipes(ImageConverter.pipeTable(image))
        .setSharedLogs(sharedLogsCreatedBy(id, image))
        .setCopyWaits(leader.othersWaitAsCopies(id));
  }

  /** Returns whether a node has been a member of this cluster and is none now. */
  boolean wasRemoved(String clusterId, int id) {
    ClusterImage image = group.image();
    NodesImage nodes = image.nodes();
    return ImageConverter.clusterId(image).equals(clusterId)
        && id < nodes.nextId()
        && !nodes.configNodes().containsKey(id)
        && !nodes.dataNodes().containsKey(id);
  }

  private static List<String> sharedLogsCreatedBy(int dataNode, ClusterImage image) {
    return image.databases().regions().values().stream()
        .filter(Region::sharedLog)
        .filter(log -> log.replicas().contains(dataNode) && !log.unconfirmed().contains(dataNode))
        .map(log -> log.uuid().toString())
        .toList();
  }

  private static OptionalLong processId(boolean said, long id) {
    return said ? OptionalLong.of(id) : OptionalLong.empty();
  }

  private static Optional<UUID> clusterId(String text) throws StatusException {
    try {
      return Optional.ofNullable(text).filter(id -> !id.isEmpty()).map(UUID::fromString);
    } catch (IllegalArgumentException e) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER, "cluster id " + text + " is not a UUID", e);
    }
  }

  private static <R extends MetadataRecord> Optional<R> find(
      Decider.Decided decided, Class<R> type) {
    return decided.records().stream().filter(type::isInstance).map(type::cast).findFirst();
  }
}
