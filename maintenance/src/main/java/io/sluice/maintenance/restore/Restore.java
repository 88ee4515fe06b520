package io.sluice.maintenance.restore;

import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Rehearsal;
import io.sluice.common.config.Settings;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.DroppedRegionsFile;
import io.sluice.common.node.LastStop;
import io.sluice.common.node.UnfinishedCommand;
import io.sluice.confignode.raft.Descent;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.home.StoppedNode;
import io.sluice.maintenance.repository.BackupKey;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.LocalChunks;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.maintenance.store.RedundantChunks;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.Stripe;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code ./sluice restore}: writes the files of one node into a home directory. It replaces the
 * configuration only after it has verified every chunk.
 */
public final class Restore {
  private static final String COMMAND = "restore";

  /** The state of a command that only has its markers left to remove. */
  private static final List<String> WRITTEN = List.of("written");

  private final BackupSource source;
  private final int number;
  private final Request request;
  private final PrintStream out;
  private final BackupIndex index;
  private final NodeBackup node;
  private final Destination destination;
  private final List<Stripe> stripes;
  private final Set<String> rebuilt = new HashSet<>();

  /**
   * What to restore, and where.
   *
   * @param backup the number of the backup; by default the latest one
   * @param node the ID of a node in the backup; required for a cluster
   * @param previous where the node's former data is, if it is not beside the new
   * @param key of encrypted backups
   * @param standalone whether the node gets the data of the whole cluster
   * @param closed whether the restored node admits no sender
   * @param rehearsal whether the node becomes a {@link Rehearsal}; requires the previous two
   * @param acceptsDamage whether to give up what can be neither read nor rebuilt
   * @param environment {@code SLUICE_<key>} overrides a directory, as it does for a node
   */
  public record Request(
      Path home,
      Path conf,
      OptionalInt backup,
      OptionalInt node,
      Optional<Path> previous,
      Optional<BackupKey> key,
      boolean standalone,
      boolean closed,
      boolean rehearsal,
      boolean acceptsDamage,
      Map<String, String> environment) {}

  private Restore(BackupSource source, int number, Request request, PrintStream out)
      throws IOException {
    this.source = source;
    this.number = number;
    this.request = request;
    this.out = out;
    index = source.index(number);
    node =
        request.standalone()
            ? StandaloneCopy.select(index, request.node())
            : select(index, request.node());
    destination = new Destination(request, node);
    stripes = source.stripesOf(number, index);
  }

  /** Runs the command. If it is interrupted, no node starts in the home until it is run again. */
  public static void run(BackupSource source, Request request, PrintStream out) throws IOException {
    int number = request.backup().orElse(Collections.max(source.numbers()));
    try {
      new Restore(source, number, request, out).restore();
    } catch (DamagedBackupException e) {
      throw new IOException(
          source.wasRemoved(number)
              ? "The retention has removed backup %d during the restore. Choose one that is kept for longer with --backup N."
                  .formatted(number)
              : e.getMessage()
                  + " Find an intact backup with check-backup, and restore it with --backup N, which loses the writes since that backup.",
          e);
    }
    request.key().ifPresent(key -> keepKey(key, request, out));
    if (request.rehearsal()) {
      out.println(
          "This copy is a rehearsal. It admits no sender, makes no backup, and contacts no webhook, sink, broker or OPC UA server.");
      return;
    }
    if (request.closed()) {
      out.println(
          "The node admits no sender until you run: SET CONFIGURATION 'sync_closed'='false'");
    }
    if (request.key().isPresent()) {
      if (number < Collections.max(source.numbers())) {
        out.println(
            "WARNING: There are later backups. The edges cannot send again what these contain if it has expired there. backup --take-over therefore needs --accept-loss.");
      }
      out.println(
          "The cluster makes no backups and sends no ping until you run: sluice backup --take-over");
    }
  }

  /** The key file is usually not in a directory that a backup contains. */
  private static void keepKey(BackupKey key, Request request, PrintStream out) {
    try {
      Settings settings = NodeHome.settings(request.home(), request.conf(), request.environment());
      Path file = settings.belowHome(settings.get(BackupParameters.KEY_FILE));
      if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
        key.write(file);
      }
      if (settings.get(BackupParameters.TARGET).isEmpty()) {
        out.println(
            "WARNING: The restored configuration has no backup_target. Set it before you start the node.");
      }
    } catch (IOException e) {
      out.println("WARNING: Copy the key to backup_key_file yourself: " + FileTrouble.textOf(e));
    }
  }

  private static NodeBackup select(BackupIndex index, OptionalInt id) throws IOException {
    List<NodeBackup> matching =
        index.nodes().stream().filter(node -> id.isEmpty() || node.hasNode(id.getAsInt())).toList();
    if (matching.size() != 1) {
      throw new IOException(
          "The backup contains %s. Select one of them with --node ID, or restore all their data as one node with --standalone."
              .formatted(
                  index.nodes().stream()
                      .map(NodeBackup::nodeNames)
                      .collect(Collectors.joining(", "))));
    }
    return matching.get(0);
  }

  private void restore() throws IOException {
    var cluster =
        new ClusterState(index, new RedundantChunks(source.chunks(), stripes, this::noteRebuilt));
    var marker = new UnfinishedCommand(request.home());
    try (StoppedNode stopped = StoppedNode.require(request.home(), destination.dataDirectories())) {
      if (!marker.resume(COMMAND).equals(Optional.of(WRITTEN))) {
        write(cluster, marker);
        marker.begin(COMMAND, WRITTEN);
      }
      destination.unmark();
      marker.finish();
    }
    out.printf(
        Locale.ROOT,
        "Restored %s to %s from backup %d, as of %s.%n",
        node.nodeNames(),
        request.home(),
        number,
        index.startTime());
    if (index.nodes().size() > 1 && !request.standalone()) {
      out.println(
          "Restore the other nodes from the same backup. If their addresses change, correct them in conf/ as \"Restore a cluster\" in docs/operate/backup.md describes.");
    }
    List<Integer> missing = cluster.missingNodes();
    if (!missing.isEmpty() && !request.standalone()) {
      out.println(
          "The backup lacks the nodes "
              + missing
              + ", but has all their data. Replace them after the start, as \"A node is lost\" in docs/operate/recovery.md describes.");
    }
  }

  private void write(ClusterState cluster, UnfinishedCommand marker) throws IOException {
    Optional<List<String>> resumed = marker.resume(COMMAND);
    destination.requireUnused(resumed.isPresent());
    Map<String, StoredFile> data = cluster.filesOf(node, request.standalone());
    requirePresent(data);
    Map<String, StoredFile> configuration = new TreeMap<>(data);
    configuration.keySet().removeIf(destination::isData);
    data.keySet().removeAll(configuration.keySet());
    if (request.rehearsal()) {
      configuration.keySet().removeIf(name -> destination.isSharedJar(name, request.home()));
    }
    PrivateFiles.createDirectories(request.home());
    var previous = new PreviousDirectories(request.home(), request.previous());
    var lists = new SenderLists(request);
    // An interrupted restore may have replaced the configuration already.
    List<String> formerLists =
        resumed.orElseGet(
            () ->
                node.hasDataNode()
                    ? lists.read(previous.of(destination.directory(Parameters.DN_SYSTEM_DIR)))
                    : List.of());
    marker.begin(COMMAND, formerLists);
    destination.mark();
    writeData(data, cluster);
    writeConfiguration(configuration);
    if (node.hasConfigNode()) {
      Path directory = destination.directory(Parameters.CN_SYSTEM_DIR);
      new Descent(directory).write(index.startedAtMs());
      new LaterAccess(cluster.metadata(), number, index, out)
          .keep(
              directory,
              previous.of(directory),
              source,
              new LastStop(request.home()),
              request.key().isPresent());
    }
    if (request.standalone()) {
      StandaloneCopy.convert(request, node, cluster, destination, out);
    }
    lists.keep(formerLists, out);
    if (request.rehearsal()) {
      new Rehearsal(destination.directory(Parameters.CN_SYSTEM_DIR)).mark();
    }
    if (request.closed()) {
      destination.changeStoredSettings(values -> values.put(Parameters.SYNC_CLOSED, "true"));
    }
    if (node.hasDataNode()) {
      new DroppedRegionsFile(destination.directory(Parameters.DN_SYSTEM_DIR))
          .write(cluster.droppedRegions(data.keySet()));
    }
  }

  /** Finds missing objects before anything is changed. */
  private void requirePresent(Map<String, StoredFile> files) throws IOException {
    try {
      if (!request.acceptsDamage()) {
        new BackupCheck(source.chunks(), /* quick= */ true).verify(files, stripes);
      }
    } catch (DamagedBackupException e) {
      requireAcceptance(e);
    }
  }

  private void requireAcceptance(DamagedBackupException damage) throws IOException {
    if (source.wasRemoved(number)) {
      throw damage;
    } else if (!request.acceptsDamage()) {
      throw new IOException(
          damage.getMessage()
              + " Add --accept-damage to restore the rest of this backup, and to list what is lost. Or find an intact one with check-backup, and restore it with --backup N, which loses the writes since that backup.",
          damage);
    }
  }

  private void writeData(Map<String, StoredFile> data, ClusterState cluster) throws IOException {
    Map<String, LocalChunks.Place> files = destination.place(data);
    destination.retain(files.values());
    var download = new Download(source.chunks(), stripes, files);
    out.printf(Locale.ROOT, "Restoring %,d bytes.%n", download.totalBytes());
    List<Download.Hole> holes =
        download.run(new RestoreProgress(download.totalBytes(), out), this::noteRebuilt);
    destination.complete(files);
    if (!holes.isEmpty()) {
      requireAcceptance(holes.get(0).damage());
      new DamagedFiles(node, cluster, destination, out).handle(holes, files, request);
    }
  }

  /** Replaces no file before all are downloaded. */
  private void writeConfiguration(Map<String, StoredFile> configuration) throws IOException {
    Map<String, LocalChunks.Place> targets = destination.place(configuration);
    Map<String, LocalChunks.Place> changed = new TreeMap<>();
    for (Map.Entry<String, LocalChunks.Place> file : targets.entrySet()) {
      Path target = file.getValue().path();
      StoredFile content = file.getValue().content();
      if (!Files.exists(target)
          || Files.size(target) != content.lengthBytes()
          || DurableFiles.crc32c(target) != content.crc32c()) {
        Path unfinished = target.resolveSibling(target.getFileName() + ".restoring");
        changed.put(file.getKey(), new LocalChunks.Place(unfinished, content));
      }
    }
    var download = new Download(source.chunks(), stripes, changed);
    for (Download.Hole hole :
        download.run(new RestoreProgress(download.totalBytes(), out), this::noteRebuilt)) {
      requireAcceptance(hole.damage());
      out.println("WARNING: " + hole.damage().detail() + " Provide this file yourself.");
      if (changed.containsKey(hole.name())) {
        Files.delete(changed.remove(hole.name()).path());
      }
    }
    for (Map.Entry<String, LocalChunks.Place> file : changed.entrySet()) {
      Path target = targets.get(file.getKey()).path();
      if (Files.exists(target)) {
        keepAside(target);
      }
      Files.move(file.getValue().path(), target, StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.syncFolder(target.getParent());
    }
  }

  private void noteRebuilt(DamagedBackupException damage) {
    if (rebuilt.add(damage.detail())) {
      out.println(
          "WARNING: " + damage.detail() + " It was rebuilt from redundant data. No point is lost.");
    }
  }

  private void keepAside(Path file) throws IOException {
    Path kept = file;
    while (Files.exists(kept, LinkOption.NOFOLLOW_LINKS)) {
      kept = kept.resolveSibling(kept.getFileName() + ".before-restore");
    }
    Files.move(file, kept);
    out.println("Renamed " + file + " to " + kept.getFileName() + ".");
  }
}
