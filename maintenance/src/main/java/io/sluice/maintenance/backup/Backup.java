package io.sluice.maintenance.backup;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.LastBackup;
import io.sluice.common.node.UnfinishedCommand;
import io.sluice.common.raft.log.CorruptLogException;
import io.sluice.common.rpc.BackupPart;
import io.sluice.common.time.WallClock;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupTarget;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.RedundantChunks;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * {@code ./sluice backup}: copies one home directory into a target. The backup is complete when
 * every DataNode of the cluster has been copied, and after them every ConfigNode, except those that
 * the leader has omitted.
 */
public final class Backup {
  private static final int ATTEMPTS_MAX = 5;

  private final NodeHome home;
  private final BackupPart part;
  private final Set<Integer> omitted;
  private final BackupTarget target;
  private final WallClock clock;
  private final PrintStream out;
  private long corruptFiles;

  Backup(
      NodeHome home,
      BackupPart part,
      Set<Integer> omitted,
      BackupTarget target,
      WallClock clock,
      PrintStream out) {
    this.omitted = omitted;
    this.part = part;
    this.home = home;
    this.target = target;
    this.clock = clock;
    this.out = out;
  }

  /**
   * Runs the command. A failure leaves the earlier backups as they are.
   *
   * @param keep how many backups remain if this one is completed
   */
  public static void run(NodeHome home, Path directory, int keep, WallClock clock, PrintStream out)
      throws IOException {
    new UnfinishedCommand(home.directory()).requireNone();
    TargetPlace.requireOutside(directory, home.settings(), home.conf());
    try (BackupDirectory target = BackupDirectory.forWriting(directory, home.clusterId())) {
      try {
        if (new Backup(home, BackupPart.HOME, Set.of(), target, clock, out).copyUntilConsistent()) {
          target.keepLatest(keep).forEach(number -> out.println("Removed backup " + number + "."));
        }
      } finally {
        target.deleteUnusedChunks();
      }
    }
    if (TargetPlace.isInHome(directory, home.settings())) {
      out.println(TargetPlace.WARNING + " Copy them to another machine.");
    }
  }

  /** Returns whether this has completed a backup. */
  boolean copyUntilConsistent() throws IOException {
    List<NodeBackup> pending = target.pending();
    List<BackupIndex> earlier = target.earlier();

    FileCopier copier = new FileCopier(target.chunks(), earlier);
    long startedAtMs = clock.nowMs();
    for (int attempt = 1; ; attempt++) {
      try {
        NodeBackup copy = new NodeCopy(home.limitedTo(part), copier).take(startedAtMs);
        corruptFiles = copier.corruptFiles(copy);
        boolean complete = add(copy, pending, earlier, copier);
        noteTime(startedAtMs);
        return complete;
      } catch (NodeChangedException | NoSuchFileException | CorruptLogException e) {
        if (attempt == ATTEMPTS_MAX) {
          throw new IOException(
              ("Cannot copy the node consistently in %d attempts: %s. If SHOW REGIONS reports a"
                      + " failed replica, see docs/operate/recovery.md. Otherwise try again while the node"
                      + " is running.")
                  .formatted(attempt, causeOf(e)),
              e);
        }
      }
    }
  }

  /** Returns how many files were corrupt at the node. */
  long corruptFiles() {
    return corruptFiles;
  }

  /** The home directory may be mounted read-only, which must not fail the backup. */
  private void noteTime(long startedAtMs) {
    try {
      new LastBackup(home.settings()).write(Instant.ofEpochMilli(startedAtMs));
    } catch (IOException e) {
      out.println("The web console will not show this backup: " + FileTrouble.textOf(e));
    }
  }

  private static String causeOf(IOException e) {
    return e instanceof CorruptLogException corrupt
        ? corrupt.damage().replaceFirst("\\.$", "")
        : FileTrouble.textOf(e);
  }

  private boolean add(
      NodeBackup node, List<NodeBackup> pending, List<BackupIndex> earlier, FileCopier copier)
      throws IOException {
    List<NodeBackup> nodes = new ArrayList<>(pending);
    nodes.removeIf(other -> other.hasNode(node.configNodeId()) || other.hasNode(node.dataNodeId()));
    // The metadata must not be older than any data.
    nodes.removeIf(other -> node.hasDataNode() && !other.hasDataNode());
    Optional<NodeBackup> sameHome =
        nodes.stream()
            .filter(other -> home.dataNode().filter(own -> other.hasNode(own.nodeId())).isPresent())
            .findFirst();
    sameHome.ifPresent(nodes::remove);
    nodes.add(sameHome.map(dataNode -> dataNode.and(node)).orElse(node));
    BackupIndex index = copier.protect(new BackupIndex(home.clusterId(), nodes));
    if (!node.hasConfigNode()) {
      return postpone(index, node, "the remaining DataNodes, and then every ConfigNode");
    }
    ClusterState cluster =
        new ClusterState(
            index, new RedundantChunks(target.chunks(), index.stripes(), damage -> {}));
    List<Integer> dataNodes = withoutOmitted(cluster.missingDataNodes());
    if (!dataNodes.isEmpty()) {
      String missing = "the DataNodes " + dataNodes;
      if (part == BackupPart.CONFIG_NODE) {
        throw new IOException(
            "The target has no copy of " + missing + ". All nodes must share one backup_target.");
      }
      if (!node.hasDataNode()) {
        throw new IOException(
            "Back up " + missing + " into this directory before the ConfigNodes.");
      }
      return postpone(index, node, missing + ", and then every ConfigNode");
    }
    List<Integer> configNodes = withoutOmitted(cluster.missingConfigNodes());
    if (!configNodes.isEmpty()) {
      return postpone(index, node, "the ConfigNodes " + configNodes);
    }
    requireMatch(cluster, nodes.size());
    if (!omitted.isEmpty()) {
      List<NodeBackup> all = new OmittedNodes(earlier, target.chunks()).addTo(index, cluster);
      index = copier.protect(new BackupIndex(home.clusterId(), all));
    }
    int number = target.complete(index);
    out.printf(
        Locale.ROOT,
        "Backup %d is complete: %,d bytes as of %s, of which this command copied %,d.%n",
        number,
        index.sizeBytes(),
        index.startTime(),
        target.chunks().writtenBytes(index));
    return true;
  }

  private List<Integer> withoutOmitted(List<Integer> nodes) {
    return nodes.stream().filter(node -> !omitted.contains(node)).toList();
  }

  private void requireMatch(ClusterState cluster, int homes) throws IOException {
    Optional<String> mismatch = cluster.mismatch(omitted);
    if (mismatch.isPresent() && homes == 1) {
      throw new NodeChangedException(mismatch.get());
    } else if (mismatch.isPresent()) {
      throw new IOException(
          ("The copies of the DataNodes do not match the metadata: %s. Wait until SHOW REGIONS"
                  + " lists every region as Running, and back up all nodes again.")
              .formatted(mismatch.get()));
    }
  }

  private boolean postpone(BackupIndex index, NodeBackup node, String next) throws IOException {
    target.savePending(index);
    out.printf(
        Locale.ROOT,
        "Copied %,d bytes of %s. To complete the backup, back up %s.%n",
        target.chunks().writtenBytes(index),
        node.nodeNames(),
        next);
    return false;
  }
}
