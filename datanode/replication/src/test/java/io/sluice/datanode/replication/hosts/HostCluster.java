package io.sluice.datanode.replication.hosts;

import io.sluice.storage.region.SharedLogPlace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Real regions and Raft servers in this process, without a ConfigNode. Node ids start at 1. */
public final class HostCluster implements AutoCloseable {
  public final UUID clusterId = UUID.randomUUID();

  /** All nodes in the order of their ids, including stopped ones. */
  public final List<HostNode> nodes = new CopyOnWriteArrayList<>();

  /** Stands in for the catalog: the regions that live in shared logs. */
  public final Map<UUID, SharedLogPlace> places = new ConcurrentHashMap<>();

  private final Path folder;
  private final HostNode.Setup setup;

  /** Creates a cluster without nodes. Use {@link #startNode} to add them. */
  public HostCluster(Path folder, HostNode.Setup setup) {
    this.folder = folder;
    this.setup = setup;
  }

  public static HostCluster start(Path folder, int count, HostNode.Setup setup) throws IOException {
    HostCluster cluster = new HostCluster(folder, setup);
    for (int id = 1; id <= count; id++) {
      cluster.startNode(id);
    }
    return cluster;
  }

  /** Restarts a stopped node, or adds a node if {@code id} is the next unused one. */
  public HostNode startNode(int id) throws IOException {
    if (id == nodes.size() + 1) {
      nodes.add(new HostNode(this, id, setup));
    }
    node(id).start();
    return node(id);
  }

  public HostNode node(int id) {
    return nodes.get(id - 1);
  }

  public List<HostNode> runningNodes() {
    return nodes.stream().filter(node -> node.alive).toList();
  }

  public List<Integer> runningIds() {
    return runningNodes().stream().map(node -> node.id).toList();
  }

  /** Returns the data directory of a node, which need not exist yet. */
  public Path folder(int id) {
    return folder.resolve("node-" + id);
  }

  @Override
  public void close() {
    nodes.parallelStream().forEach(HostNode::stop);
  }
}
