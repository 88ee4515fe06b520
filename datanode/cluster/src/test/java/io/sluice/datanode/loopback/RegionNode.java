package io.sluice.datanode.loopback;

import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.internal.server.FakePipeControl;
import io.sluice.datanode.loopback.InProcessCluster.NodeFactory;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.routing.LoggedBytes;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.datanode.routing.VisiblePoints;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A node with real regions and a Raft server. */
public final class RegionNode extends LoopbackNode {
  /** Replaced at each start. */
  public volatile RegionHost host;

  private final RegionOptions options;

  /** Null if files are never merged. */
  private final SealedFileMerger merger;

  private volatile RegionMember member;

  private RegionNode(
      InProcessCluster<RegionNode> cluster,
      int id,
      RegionOptions options,
      SealedFileMerger merger) {
    super(cluster, id);
    this.merger = merger;
    this.options = options;
  }

  /** Creates nodes that write TsFiles and copy them through Thrift, like real ones. */
  public static NodeFactory<RegionNode> factory(RegionOptions options) {
    return (cluster, id) -> new RegionNode(cluster, id, options, null);
  }

  /** Returns a factory of nodes that execute orders to merge files. */
  public static NodeFactory<RegionNode> merging(SealedFileMerger merger) {
    return (cluster, id) -> new RegionNode(cluster, id, RegionOptions.DEFAULT, merger);
  }

  @Override
  protected void open() throws Exception {
    host =
        closing(
            RegionHost.open(
                new RegionHostOptions(
                    UUID.fromString(cluster.clusterId),
                    id,
                    folder,
                    "127.0.0.1",
                    0,
                    options,
                    NodeTls.OFF),
                new FileTools(new TsFileSealer(SealOptions.DEFAULT), merger, path -> {}),
                peers));
    host.findSharedBy(region -> catalog.index().sharedLog(region));
    member = new RegionMember(id, "127.0.0.1", host.raftPort());
    SealedFileReader files = closing(new SealedFileReader(ReadCacheOptions.DEFAULT));
    route(
        new RegionRoutes.Local(
            id,
            host,
            new MergingRegionReader(files, ReadOptions.DEFAULT),
            new LoggedBytes(),
            new DiskSpace(folder, 0, MonotonicClock.SYSTEM),
            null));
    serve(new FakePipeControl());
    cluster.configNode.change(
        all ->
            all.getDataNodes().stream()
                .filter(node -> node.getId() == id)
                .forEach(node -> node.setRegionRaft(raft())));
  }

  @Override
  protected void createRegion(RegionInfo region) {
    try {
      host.create(UUID.fromString(region.getUuid()), region.getDatabase(), List.of(member));
    } catch (StatusException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the Raft address of the latest start, or null before the first. */
  public RegionMember member() {
    return member;
  }

  private Endpoint raft() {
    return new Endpoint("127.0.0.1", host.raftPort());
  }

  public DataNodeLocation location() {
    return new DataNodeLocation(id, internal(), internal(), raft());
  }

  /** All points of a region, read through this node. */
  public Map<String, String> points(UUID region) throws StatusException {
    return VisiblePoints.of(routes.to(region));
  }
}
