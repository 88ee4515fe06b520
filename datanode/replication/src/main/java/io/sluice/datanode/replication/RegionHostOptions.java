package io.sluice.datanode.replication;

import io.sluice.common.net.NodeTls;
import io.sluice.datanode.replication.replica.RegionOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * How one DataNode hosts its regions.
 *
 * @param clusterId the cluster the data belongs to; a folder of another one is refused
 * @param nodeId this DataNode's id
 * @param folders the data directories. Each has {@code regions/} (manifests, files, staging) and
 *     {@code raft/} (logs)
 * @param incarnations a directory that stays when a data directory is not mounted
 * @param host address the Raft server listens on
 * @param raftPort its port, 0 for any free one
 * @param region sealing and limits of each region
 * @param tls how Raft servers speak to each other
 */
public record RegionHostOptions(
    UUID clusterId,
    int nodeId,
    List<Path> folders,
    Path incarnations,
    String host,
    int raftPort,
    RegionOptions region,
    NodeTls tls) {

  /** Of a node that has a single directory. */
  public RegionHostOptions(
      UUID clusterId,
      int nodeId,
      Path folder,
      String host,
      int raftPort,
      RegionOptions region,
      NodeTls tls) {
    this(
        clusterId,
        nodeId,
        List.of(folder),
        folder.resolve("incarnations"),
        host,
        raftPort,
        region,
        tls);
  }

  /** Of a cluster that trusts its network. */
  public RegionHostOptions(
      UUID clusterId, int nodeId, Path folder, String host, int raftPort, RegionOptions region) {
    this(clusterId, nodeId, folder, host, raftPort, region, NodeTls.OFF);
  }
}
