package io.sluice.datanode.loopback;

import io.sluice.common.Patience;
import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Creates regions in the catalog and on the replicas of a cluster of {@link RegionNode}s. */
public final class CatalogGroups {
  public static final String DATABASE = "root.v";

  private final InProcessCluster<RegionNode> cluster;

  public CatalogGroups(InProcessCluster<RegionNode> cluster) {
    this.cluster = cluster;
  }

  /** Creates a database with one region that has replicas on these nodes. */
  public UUID createRegion(List<RegionNode> replicas) throws Exception {
    RegionInfo region =
        new RegionInfo(
            1,
            UUID.randomUUID().toString(),
            DATABASE,
            replicas.stream().map(n -> n.id).toList(),
            0);
    CreateRegionReq request =
        new CreateRegionReq(region, replicas.stream().map(RegionNode::location).toList());
    for (RegionNode node : replicas) {
      require(node.service.createRegion(request));
    }
    return add(region);
  }

  private UUID add(RegionInfo region) throws StatusException {
    cluster.configNode.change(
        catalog -> {
          catalog.getRegions().add(region);
          catalog.getDatabases().add(new DatabaseInfo(region.getDatabase(), 1, 3, List.of(1), 0));
        });
    cluster.refresh();
    return UUID.fromString(region.getUuid());
  }

  /** Creates a database with one region in a new, empty shared log. */
  public UUID createSharedRegion(String database, List<RegionNode> replicas) throws Exception {
    UUID log = UUID.randomUUID();
    List<RegionMember> members = replicas.stream().map(RegionNode::member).toList();
    for (RegionNode node : replicas) {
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
  public void place(UUID region, List<RegionNode> replicas) throws StatusException {
    cluster.configNode.change(
        catalog ->
            catalog.getRegions().stream()
                .filter(info -> info.getUuid().equals(region.toString()))
                .forEach(info -> info.setReplicas(replicas.stream().map(n -> n.id).toList())));
    cluster.refresh();
  }

  public static void require(Status status) {
    if (status.getCode() != 200) {
      throw new IllegalStateException(status.toString());
    }
  }

  /** Waits for a leader, since on a busy machine there may be an election at any time. */
  public RegionNode leader(UUID region) {
    return Patience.await().until(() -> leaderNow(region), Optional::isPresent).orElseThrow();
  }

  /** Returns the current leader. If two nodes claim to lead, it is the one with the higher term. */
  public Optional<RegionNode> leaderNow(UUID region) {
    return cluster.runningNodes().stream()
        .filter(node -> node.host.find(region).filter(LocalRegion::leads).isPresent())
        .max(Comparator.comparingLong(node -> term(node.host, region)));
  }

  private static long term(RegionHost host, UUID region) {
    return host.find(region).map(replica -> replica.state().term()).orElse(-1L);
  }
}
