package io.sluice.datanode.replication.hosts;

import io.sluice.common.net.NodeTls;
import io.sluice.datanode.replication.PointsFileWriter;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.RegionMember;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** One node of a {@link HostCluster}. */
public final class HostNode {
  public final int id;

  /** Replaced at each start. */
  public volatile RegionHost host;

  public volatile boolean alive;

  private final HostCluster cluster;
  private final Setup setup;
  private volatile RegionMember member;

  /** How the nodes of a cluster write files and reach each other. */
  public record Setup(RegionOptions options, DirectPeers peers, FileTools files, NodeTls raftTls) {
    /** Seals with {@link PointsFileWriter}, without TLS. */
    public Setup(RegionOptions options, DirectPeers peers) {
      this(options, peers, FileTools.writing(new PointsFileWriter()), NodeTls.OFF);
    }
  }

  HostNode(HostCluster cluster, int id, Setup setup) {
    this.cluster = cluster;
    this.id = id;
    this.setup = setup;
  }

  /** Returns options with small memory limits and the given log retention. */
  public static RegionOptions small(long keptLogBytes) {
    return new RegionOptions(
        64 << 20, 600_000, 50, 128 << 20, 32 << 20, 10_000, 64 << 20, keptLogBytes);
  }

  void start() throws IOException {
    if (alive) {
      throw new IllegalStateException("DataNode " + id + " is already running");
    }
    var options =
        new RegionHostOptions(
            cluster.clusterId,
            id,
            Files.createDirectories(cluster.folder(id)),
            "127.0.0.1",
            0,
            setup.options(),
            setup.raftTls());
    host = RegionHost.open(options, setup.files(), setup.peers().of(cluster, id));
    host.findSharedBy(region -> Optional.ofNullable(cluster.places.get(region)));
    member = new RegionMember(id, "127.0.0.1", host.raftPort());
    alive = true;
  }

  /** Returns the Raft address of the latest start, or null before the first. */
  public RegionMember member() {
    return member;
  }

  public void stop() {
    if (alive) {
      alive = false;
      host.close();
    }
  }
}
