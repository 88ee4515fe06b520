package io.sluice.datanode.loopback;

import io.sluice.common.Patience;
import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.internal.server.FakePipeControl;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.routing.LoggedBytes;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.datanode.routing.VisiblePoints;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.region.LocalRegion;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A cluster whose nodes have real regions with Raft servers. */
public final class ClusterOfRegions extends LoopbackCluster<ClusterOfRegions.Node> {
  public static final String DATABASE = "root.v";

  private final RegionOptions regionOptions;

  public ClusterOfRegions(Path folder, int dataNodes, RegionOptions regionOptions)
      throws Exception {
    super(Tuning.DEFAULT, 1);
    this.regionOptions = regionOptions;
    for (int i = 0; i < dataNodes; i++) {
      nodes.add(new Node(folder.resolve("dn" + i)));
    }
    refresh();
  }

  /** Creates a database with one region that has replicas on these nodes. */
  public UUID createRegion(List<Node> replicas) throws Exception {
    RegionInfo region =
        new RegionInfo(
            1,
            UUID.randomUUID().toString(),
            DATABASE,
            replicas.stream().map(n -> n.id).toList(),
            0);
    CreateRegionReq request =
        new CreateRegionReq(region, replicas.stream().map(Node::location).toList());
    for (Node node : replicas) {
      require(node.service.createRegion(request));
    }
    return add(region);
  }

  private UUID add(RegionInfo region) throws StatusException {
    configNode.change(
        catalog -> {
          catalog.getRegions().add(region);
          catalog.getDatabases().add(new DatabaseInfo(region.getDatabase(), 1, 3, List.of(1), 0));
        });
    refresh();
    return UUID.fromString(region.getUuid());
  }

  /** Creates a database with one region in a new, empty shared log. */
  public UUID createSharedRegion(String database, List<Node> replicas) throws Exception {
    UUID log = UUID.randomUUID();
    List<RegionMember> members =
        replicas.stream()
            .map(node -> new RegionMember(node.id, "127.0.0.1", node.host.raftPort()))
            .toList();
    for (Node node : replicas) {
      node.host.createShared(log, members);
    }
    RegionInfo region =
        new RegionInfo(
            2,
            UUID.randomUUID().toString(),
            database,
            replicas.stream().map(n -> n.id).toList(),
            0);
    return add(region.setLog(log.toString()));
  }

  /** Changes the nodes of the region's replicas in the catalog. */
  public void place(UUID region, List<Node> replicas) throws StatusException {
    configNode.change(
        catalog ->
            catalog.getRegions().stream()
                .filter(info -> info.getUuid().equals(region.toString()))
                .forEach(info -> info.setReplicas(replicas.stream().map(n -> n.id).toList())));
    refresh();
  }

  public static void require(io.sluice.common.rpc.Status status) {
    if (status.getCode() != 200) {
      throw new IllegalStateException(status.toString());
    }
  }

  /** Waits for a leader, since on a busy machine there may be an election at any time. */
  public Node leader(UUID region) {
    return Patience.await()
        .pollDelay(Duration.ZERO)
        .until(() -> leaderNow(region), Optional::isPresent)
        .orElseThrow();
  }

  /** The current leader. If two nodes believe to lead, it is the one with the higher term. */
  public Optional<Node> leaderNow(UUID region) {
    return nodes.stream()
        .filter(node -> node.alive)
        .filter(node -> node.host.find(region).filter(LocalRegion::leads).isPresent())
        .max(Comparator.comparingLong(node -> node.host.find(region).orElseThrow().state().term()));
  }

  /** One DataNode. */
  public final class Node extends LoopbackNode {
    public final RegionHost host;

    Node(Path folder) throws Exception {
      super(ClusterOfRegions.this, folder.resolve("system"), 0);
      host =
          closing(
              RegionHost.open(
                  new RegionHostOptions(
                      UUID.fromString(clusterId),
                      id,
                      folder.resolve("data"),
                      "127.0.0.1",
                      0,
                      regionOptions),
                  new TsFileSealer(SealOptions.DEFAULT),
                  peers));
      host.findSharedBy(region -> catalog.index().sharedLog(region));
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
      configNode.change(
          all ->
              all.getDataNodes().stream()
                  .filter(node -> node.getId() == id)
                  .forEach(node -> node.setRegionRaft(raft())));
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
}
