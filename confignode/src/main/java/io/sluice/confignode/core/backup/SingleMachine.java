package io.sluice.confignode.core.backup;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.DatabasesImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Reduces the metadata of a restored cluster to one ConfigNode and one DataNode. */
public final class SingleMachine {
  private SingleMachine() {}

  /**
   * Returns metadata in which the DataNode has the only replica of every region. It has no address
   * of the former cluster, which may still be running.
   */
  public static ClusterImage of(ClusterImage image, int configNode, int dataNode) {
    List<MetadataRecord> records = new ArrayList<>();
    NodesImage nodes = image.nodes();
    nodes.configNodes().keySet().forEach(id -> records.add(new MetadataRecord.NodeGone(id)));
    nodes.dataNodes().keySet().forEach(id -> records.add(new MetadataRecord.NodeGone(id)));
    records.add(new MetadataRecord.ConfigNodeSet(nodes.configNodes().get(configNode)));
    records.add(new MetadataRecord.DataNodeSet(nodes.dataNodes().get(dataNode)));
    DatabasesImage databases = image.databases();
    databases
        .changes()
        .keySet()
        .forEach(id -> records.add(new MetadataRecord.RegionChangeGone(id)));
    databases.stale().forEach(stale -> records.add(new MetadataRecord.StaleReplicaGone(stale)));
    for (Database database : databases.databases().values()) {
      records.add(new MetadataRecord.DatabaseSet(withOneReplica(database)));
    }
    for (Region region : databases.regions().values()) {
      records.add(new MetadataRecord.RegionSet(onNode(region, dataNode)));
    }
    return detached(image.replay(records));
  }

  /**
   * Returns the metadata without the addresses of its nodes, which they register again at their
   * start, and without unfinished pipe statements, which would wait for the former nodes.
   */
  public static ClusterImage detached(ClusterImage image) {
    List<MetadataRecord> records = new ArrayList<>();
    for (ConfigNodeMember node : image.nodes().configNodes().values()) {
      records.add(
          new MetadataRecord.ConfigNodeSet(
              new ConfigNodeMember(
                  node.id(), node.internal().withUnknownHost(), node.raft().withUnknownHost())));
    }
    for (DataNodeMember node : image.nodes().dataNodes().values()) {
      records.add(new MetadataRecord.DataNodeSet(node.withUnknownHost()));
    }
    image
        .pipes()
        .procedures()
        .keySet()
        .forEach(id -> records.add(new MetadataRecord.ProcedureGone(id)));
    return image.replay(records);
  }

  private static Database withOneReplica(Database database) {
    return new Database(
        database.name(),
        database.generation(),
        1,
        database.regionIds(),
        database.createdAtMs(),
        database.ttlMs(),
        database.ttlSource());
  }

  private static Region onNode(Region region, int node) {
    boolean pending =
        region.phase() == Region.Phase.DRAINING
            || region.unconfirmed().containsAll(region.replicas());
    return new Region(
        region.id(),
        region.uuid(),
        region.database(),
        List.of(node),
        region.createdAtMs(),
        region.phase(),
        new TreeSet<>(pending ? List.of(node) : List.of()),
        region.log());
  }
}
