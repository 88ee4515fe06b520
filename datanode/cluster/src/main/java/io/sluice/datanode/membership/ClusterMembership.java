package io.sluice.datanode.membership;

import io.sluice.common.config.Parameters;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.node.PrecisionCheck;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.rpc.RegisterDataNodeReq;
import io.sluice.common.rpc.RegisterDataNodeResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a DataNode with its cluster at every start, with the identity in its data folder (or as
 * a new node) and its present addresses; the answer is the catalog. Cluster and id are saved in the
 * folder before anything else is written to it. Used once, by the starting thread.
 */
public final class ClusterMembership {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);
  private static final int NO_ID = -1;

  private final Options options;
  private final ConfigNodeClient configNode;
  private final MembershipFile file;
  private final MetadataVersionsFile versions;
  private volatile boolean removed;

  /**
   * @param dataFolder holds the membership file
   * @param clusterName as configured
   * @param precision as configured
   * @param client where clients connect
   * @param internal where other nodes connect
   * @param regionRaft where other replicas' Raft servers connect
   * @param processId random for each process: distinguishes it from another one on a copy of its
   *     folder
   * @param pauseMs time between two attempts while no ConfigNode answers
   */
  public record Options(
      Path dataFolder,
      String clusterName,
      TimePrecision precision,
      Endpoint client,
      Endpoint internal,
      Endpoint regionRaft,
      long processId,
      long pauseMs) {}

  /**
   * @param catalog databases, regions and nodes
   * @param pipes the pipe table, null when the ConfigNode sent none
   * @param sharedLogs those that this node has created and must have on disk
   * @param clockAheadMs by how much this node's clock is ahead of the leading ConfigNode's
   * @param copyWaits whether the other DataNodes wait as copies (ADR 124)
   */
  public record Joined(
      UUID clusterId,
      int nodeId,
      Catalog catalog,
      PipeTable pipes,
      List<UUID> sharedLogs,
      long clockAheadMs,
      boolean copyWaits) {}

  public ClusterMembership(Options options, ConfigNodeClient configNode) {
    this.options = options;
    this.configNode = configNode;
    this.file = new MembershipFile(options.dataFolder());
    this.versions = new MetadataVersionsFile(options.dataFolder());
  }

  /**
   * Registers, trying until a ConfigNode answers, and remembers the answer in the data folder.
   *
   * @param storedPipeTableVersion the highest version in this node's copy of the pipe table
   * @param configuration takes over the cluster's values if this node is new
   * @throws StatusException when the cluster refuses this node or its folder: one line that says
   *     what to do
   * @throws IOException when the data folder cannot be read or written
   * @throws InterruptedException when the node is told to stop meanwhile
   */
  public Joined join(long storedPipeTableVersion, NodeConfiguration configuration)
      throws StatusException, IOException, InterruptedException {
    Optional<MembershipFile.Membership> known = file.read();
    RegisterDataNodeResp answer =
        register(request(known).setStoredPipeTableVersion(storedPipeTableVersion));
    if (answer.getStatus().getCode() != StatusCode.SUCCESS) {
      removed = answer.isRemoved();
      throw new StatusException(answer.getStatus().getCode(), answer.getStatus().getMessage());
    }
    // A ConfigNode before version 0.4.0 does not check this.
    PrecisionCheck.require(
        options.precision(), TimePrecision.ofWord(answer.getCatalog().getTimestampPrecision()));
    MembershipFile.Membership now =
        new MembershipFile.Membership(UUID.fromString(answer.getClusterId()), answer.getNodeId());
    if (known.isPresent() && !known.get().equals(now)) {
      throw otherCluster(known.get(), now);
    }
    if (known.isEmpty()) {
      configuration.inherit(answer.getSettings());
      if (answer.getCatalog().getDataNodesSize() > 1) {
        new UnannouncedMark(options.dataFolder()).set();
      }
      file.write(now);
    }
    LOG.info("DataNode {} of cluster {}", now.nodeId(), now.clusterId());
    List<UUID> sharedLogs =
        answer.isSetSharedLogs()
            ? answer.getSharedLogs().stream().map(UUID::fromString).toList()
            : List.of();
    return new Joined(
        now.clusterId(),
        now.nodeId(),
        answer.getCatalog(),
        answer.getPipes(),
        sharedLogs,
        answer.isSetNowMs() ? WallClock.SYSTEM.nowMs() - answer.getNowMs() : 0,
        answer.isCopyWaits());
  }

  /**
   * Registers again with the same identity. Blocks until a ConfigNode answers or the search times
   * out.
   *
   * @return null when the cluster accepts it; otherwise why this process must not continue as this
   *     node
   * @throws StatusException when no ConfigNode answers
   */
  public String confirm() throws StatusException {
    RegisterDataNodeResp answer;
    try {
      RegisterDataNodeReq request = request(file.read());
      answer = configNode.call(leader -> leader.registerDataNode(request));
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "The membership file cannot be read: " + FileTrouble.textOf(e),
          e);
    }
    Status status = answer.getStatus();
    if (status.getCode() == StatusCode.ILLEGAL_PARAMETER) {
      removed = answer.isRemoved();
      return status.getMessage();
    }
    if (status.getCode() != StatusCode.SUCCESS) {
      throw new StatusException(status.getCode(), status.getMessage());
    }
    return null;
  }

  /** Returns whether the latest refusal was because the cluster has removed this node. */
  public boolean isRemoved() {
    return removed;
  }

  /** Returns the cluster that this node has joined in an earlier run. */
  public Optional<UUID> knownCluster() throws IOException {
    return file.read().map(MembershipFile.Membership::clusterId);
  }

  private RegisterDataNodeReq request(Optional<MembershipFile.Membership> known)
      throws IOException {
    int id = known.map(MembershipFile.Membership::nodeId).orElse(NO_ID);
    RegisterDataNodeReq request =
        new RegisterDataNodeReq(
            options.clusterName(),
            new DataNodeLocation(id, options.client(), options.internal(), options.regionRaft()));
    request.setTimestampPrecision(options.precision().word());
    request.setProcessId(options.processId()).setFeatureLevel(FeatureLevels.SUPPORTED);
    known.ifPresent(membership -> request.setClusterId(membership.clusterId().toString()));
    if (known.isPresent()) {
      versions.read().ifPresent(request::setReceived);
    }
    return request;
  }

  private RegisterDataNodeResp register(RegisterDataNodeReq request) throws InterruptedException {
    Backoff backoff = Backoff.endless(options.pauseMs());
    while (true) {
      try {
        return configNode.call(leader -> leader.registerDataNode(request));
      } catch (StatusException e) {
        LOG.warn(
            "Waiting for a ConfigNode to register with: {}; {} says where they are",
            e.getMessage(),
            Parameters.DN_TARGETS.key());
        backoff.pause();
      }
    }
  }

  private StatusException otherCluster(
      MembershipFile.Membership folder, MembershipFile.Membership answered) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER,
        "The data directory "
            + options.dataFolder()
            + " belongs to DataNode "
            + folder.nodeId()
            + " of cluster "
            + folder.clusterId()
            + ", but the ConfigNodes belong to cluster "
            + answered.clusterId()
            + " and know this node as "
            + answered.nodeId()
            + ". Start with another data directory, or correct "
            + Parameters.DN_TARGETS.key());
  }
}
