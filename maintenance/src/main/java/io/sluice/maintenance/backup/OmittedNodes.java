package io.sluice.maintenance.backup;

import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Completes a backup for which some nodes were down. Their identities and configurations come from
 * an earlier backup, so they can be restored like all others, with the logs of their peers.
 */
record OmittedNodes(List<BackupIndex> earlier, ChunkStore chunks) {
  /** Returns the nodes of the index, and those of the cluster that only an earlier one has. */
  List<NodeBackup> addTo(BackupIndex index, ClusterState cluster) throws IOException {
    List<NodeBackup> nodes = new ArrayList<>(index.nodes());
    List<Integer> missing = new ArrayList<>(cluster.missingDataNodes());
    missing.addAll(cluster.missingConfigNodes());
    for (int id : missing) {
      Optional<NodeBackup> home = homeOf(id);
      if (home.isPresent()) {
        NodeBackup node = home.get().limitedTo(id).withoutLogs(index.startedAtMs());
        if (isStored(node)) {
          add(node, home.get(), nodes);
        }
      }
    }
    return nodes;
  }

  /** The complete backup comes last, and only it shows which nodes share a home. */
  private Optional<NodeBackup> homeOf(int id) {
    return earlier.stream()
        .flatMap(index -> index.nodes().stream())
        .filter(node -> node.hasNode(id))
        .reduce((pending, complete) -> complete);
  }

  private boolean isStored(NodeBackup node) throws IOException {
    for (StoredFile file : node.files().values()) {
      if (!chunks.contains(file)) {
        return false;
      }
    }
    return true;
  }

  private static void add(NodeBackup node, NodeBackup home, List<NodeBackup> nodes) {
    for (int i = 0; i < nodes.size(); i++) {
      NodeBackup other = nodes.get(i);
      if (other.hasNode(home.configNodeId()) || other.hasNode(home.dataNodeId())) {
        // The files that both have are newer in the node that was copied now.
        NodeBackup both = node.hasDataNode() ? node.and(other) : other.and(node);
        both.files().putAll(other.files());
        nodes.set(i, both);
        return;
      }
    }
    nodes.add(node);
  }
}
