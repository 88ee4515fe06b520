package io.sluice.maintenance.backup;

import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.RedundantChunks;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.Stripe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes a backup for which some nodes were down. Their identities and configurations come from
 * an earlier backup, so they can be restored like all others, with the logs of their peers.
 */
record OmittedNodes(List<BackupIndex> earlier, ChunkStore chunks) {
  private static final Logger LOG = LoggerFactory.getLogger(OmittedNodes.class);

  /** Returns the nodes of the index, and those of the cluster that only an earlier one has. */
  List<NodeBackup> addTo(BackupIndex index, ClusterState cluster) throws IOException {
    List<NodeBackup> nodes = new ArrayList<>(index.nodes());
    for (int id : cluster.missingNodes()) {
      Optional<NodeBackup> home = homeOf(id);
      if (home.isPresent()) {
        NodeBackup node = home.get().limitedTo(id).withoutLogs(index.startedAtMs());
        if (ensureStored(node)) {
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

  /** Stores again what the parity can rebuild. Returns false if something is lost. */
  private boolean ensureStored(NodeBackup node) throws IOException {
    List<Stripe> stripes = earlier.stream().flatMap(index -> index.stripes().stream()).toList();
    var source = new RedundantChunks(chunks, stripes, damage -> {});
    try {
      for (Map.Entry<String, StoredFile> file : node.files().entrySet()) {
        for (StoredFile.Chunk chunk : file.getValue().chunks()) {
          if (!chunks.contains(chunk)) {
            chunks.add(source.read(chunk, file.getKey()));
          }
        }
      }
      return true;
    } catch (DamagedBackupException e) {
      LOG.warn("The backup cannot restore {}. {}", node.nodeNames(), e.detail());
      return false;
    }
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
