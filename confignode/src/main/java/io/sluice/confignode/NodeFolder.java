package io.sluice.confignode;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.StateFile;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.StoredMetadata;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A ConfigNode's folder: {@code identity} says who it is, {@code raft/} holds log and snapshots,
 * {@code lock} keeps a second process out.
 */
final class NodeFolder implements AutoCloseable {
  private static final String IDENTITY = "identity";
  private static final String HAS_LOG = "has-log";
  private static final String IDENTITY_REMEDY =
      "Restore this file from any backup of this node. See docs/operate/recovery.md.";

  private final Path folder;
  private final FileChannel lockFile;

  /** Who this node is; written once, before it first takes part. */
  record NodeIdentity(UUID clusterId, String clusterName, int nodeId, int raftPort) {}

  /**
   * Makes the folder if there is none and locks it.
   *
   * @throws IOException in one readable line when it cannot be used
   */
  NodeFolder(Path folder) throws IOException {
    this(folder, "is used by another process. Stop that process, or choose another directory.");
  }

  /** The same, with the text that follows the directory's name if it is locked already. */
  NodeFolder(Path folder, String whenLocked) throws IOException {
    this.folder = folder;
    Files.createDirectories(raftFolder());
    this.lockFile =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!locked(lockFile)) {
      lockFile.close();
      throw new IOException("directory " + folder + " " + whenLocked);
    }
  }

  private static boolean locked(FileChannel file) throws IOException {
    try {
      FileLock lock = file.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      // Held by this very process, e.g. two nodes of one test.
      return false;
    }
  }

  /** Whether a ConfigNode has ever started in this directory. */
  static boolean hasIdentity(Path folder) {
    return Files.exists(folder.resolve(IDENTITY));
  }

  PasswordResetFile passwordReset() {
    return new PasswordResetFile(folder);
  }

  /**
   * Rejects a directory that has lost its metadata log. The first ConfigNode would found an empty
   * cluster under the same id, and any other would vote without the entries it has acknowledged.
   */
  void requireLog(UUID clusterId) throws IOException {
    if (Files.exists(folder.resolve(HAS_LOG)) && !hasLog(clusterId)) {
      throw new IOException(
          "The metadata log in "
              + raftFolder()
              + " is missing. If the other ConfigNodes have a quorum, remove this one with REMOVE"
              + " CONFIGNODE and add it again with an empty directory. Otherwise restore "
              + folder
              + " from a backup. See docs/operate/recovery.md.");
    }
  }

  /** Rejects a directory that has lost its identity. A new one would not belong to its log. */
  void requireUnused() throws IOException {
    if (Files.exists(folder.resolve(HAS_LOG))) {
      throw new IOException(
          folder.resolve(IDENTITY)
              + " is missing, but a ConfigNode has run in its directory. "
              + IDENTITY_REMEDY);
    }
  }

  /** Records that there is a metadata log, if there is one, for {@link #requireLog}. */
  void markLog(UUID clusterId) throws IOException {
    if (!Files.exists(folder.resolve(HAS_LOG)) && hasLog(clusterId)) {
      DurableFiles.replace(folder.resolve(HAS_LOG), new byte[0]);
    }
  }

  private boolean hasLog(UUID clusterId) throws IOException {
    return MetadataGroup.isStoredIn(raftFolder(), clusterId);
  }

  /** Records that a new cluster has served nobody, until {@link #confirm}. */
  void markTentative(UUID clusterId) throws IOException {
    DurableFiles.replace(tentative(clusterId), new byte[0]);
  }

  void confirm(UUID clusterId) throws IOException {
    Files.delete(tentative(clusterId));
    DurableFiles.syncFolder(folder);
  }

  /** Removes a cluster that was never confirmed. */
  void discardIfTentative() throws IOException {
    Optional<UUID> cluster =
        identity().map(NodeIdentity::clusterId).filter(id -> Files.exists(tentative(id)));
    if (cluster.isPresent()) {
      DurableFiles.deleteTree(raftFolder().resolve(cluster.get().toString()));
      DurableFiles.syncFolder(raftFolder());
      Files.delete(folder.resolve(IDENTITY));
      DurableFiles.syncFolder(folder);
      Files.delete(tentative(cluster.get()));
    }
  }

  private Path tentative(UUID clusterId) {
    return folder.resolve("tentative-" + clusterId);
  }

  Path raftFolder() {
    return folder.resolve("raft");
  }

  /**
   * Empty before the first start.
   *
   * @throws IOException in one readable line when the file is corrupt or of another release
   */
  Optional<NodeIdentity> identity() throws IOException {
    return identityIn(folder);
  }

  /** Rejects the directory of a cluster with another name. Another process may have locked it. */
  static void requireCluster(Path folder, String clusterName) throws IOException {
    String stored = identityIn(folder).map(NodeIdentity::clusterName).orElse(clusterName);
    if (!stored.equals(clusterName)) {
      throw new IOException(
          "directory %s belongs to cluster %s, but cluster_name is %s. Restore the previous cluster_name, or choose another directory."
              .formatted(folder, stored, clusterName));
    }
  }

  /** Reads the metadata of a node that has started before. Another process may have locked it. */
  static ClusterImage metadataIn(Path folder) throws IOException {
    UUID clusterId = identityIn(folder).orElseThrow().clusterId();
    return new StoredMetadata(folder.resolve("raft").resolve(clusterId.toString())).image();
  }

  private static Optional<NodeIdentity> identityIn(Path folder) throws IOException {
    return new StateFile(folder.resolve(IDENTITY))
        .read(
            lines -> {
              Map<String, String> fields = StateFile.fields(lines);
              return new NodeIdentity(
                  UUID.fromString(fields.get("cluster_id")),
                  fields.get("cluster_name"),
                  Integer.parseInt(fields.get("node_id")),
                  Integer.parseInt(fields.get("raft_port")));
            },
            IDENTITY_REMEDY);
  }

  /** Durable when it returns. */
  void write(NodeIdentity identity) throws IOException {
    if (identity.clusterName().indexOf('\n') >= 0) {
      throw new IOException("cluster_name must not contain a line break");
    }
    String fields =
        String.join(
            "\n",
            "cluster_id=" + identity.clusterId(),
            "cluster_name=" + identity.clusterName(),
            "node_id=" + identity.nodeId(),
            "raft_port=" + identity.raftPort(),
            "");
    new StateFile(folder.resolve(IDENTITY)).write(fields);
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
