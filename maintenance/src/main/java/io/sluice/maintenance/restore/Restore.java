package io.sluice.maintenance.restore;

import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.DataDirectories;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.StoredSettings;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.DroppedRegionsFile;
import io.sluice.common.node.LastStop;
import io.sluice.common.node.UnfinishedCommand;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.home.StoppedNode;
import io.sluice.maintenance.repository.BackupKey;
import io.sluice.maintenance.repository.Descent;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ChunkSource;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.FilledChunks;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.Transfers;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code ./sluice restore}: writes the files of one node into a home directory. It replaces the
 * configuration only after it has verified every chunk.
 */
public final class Restore {
  private static final String COMMAND = "restore";

  /** Marks a data directory that holds only what an unfinished restore has written. */
  private static final String RESTORING = "restoring";

  private final Request request;
  private final ChunkStore chunks;
  private final PrintStream out;

  /** Where the files go, by the first part of their names. */
  private final Map<String, Path> roots = new HashMap<>();

  /** Of the roots, those that must be empty. The others hold configuration. */
  private final Map<String, Path> dataRoots = new TreeMap<>();

  /** The directories of {@code dn_data_dirs}, the first of which is a root. */
  private final List<Path> disks = new ArrayList<>();

  /**
   * What to restore, and where.
   *
   * @param backup the number of the backup; by default the latest one
   * @param node the ID of a node in the backup; required for a cluster
   * @param previous where the node's former data is, if it is not beside the new
   * @param key of encrypted backups
   * @param closed whether the restored node admits no sender
   * @param acceptsDamage whether files with damaged chunks are restored as corrupt files
   * @param environment {@code SLUICE_<key>} overrides a directory, as it does for a node
   */
  public record Request(
      Path home,
      Path conf,
      OptionalInt backup,
      OptionalInt node,
      Optional<Path> previous,
      Optional<BackupKey> key,
      boolean closed,
      boolean acceptsDamage,
      Map<String, String> environment) {}

  private Restore(Request request, NodeBackup node, ChunkStore chunks, PrintStream out) {
    this.request = request;
    this.chunks = chunks;
    this.out = out;
    node.directories()
        .forEach(
            (key, path) ->
                roots.put(
                    key,
                    request
                        .home()
                        .resolve(request.environment().getOrDefault("SLUICE_" + key, path))
                        .normalize()));
    String data = Parameters.DN_DATA_DIR.key();
    if (roots.containsKey(data)) {
      disks.addAll(
          DataDirectories.of(
              request.home(),
              request.environment().getOrDefault("SLUICE_" + data, node.directories().get(data))));
      roots.put(data, disks.get(0));
    }
    dataRoots.putAll(roots);
    dataRoots.remove(Parameters.DN_FUNCTION_DIR.key());
    roots.put(NodeBackup.CONF, request.conf());
    roots.put(NodeBackup.HOME, request.home());
  }

  /** Runs the command. If it is interrupted, no node starts in the home until it is run again. */
  public static void run(BackupSource source, Request request, PrintStream out) throws IOException {
    int number = request.backup().orElse(Collections.max(source.numbers()));
    try {
      BackupIndex index = source.index(number);
      NodeBackup node = select(index, request.node());
      new Restore(request, node, source.chunks(), out).restore(source, index, node);
      out.printf(
          Locale.ROOT,
          "Restored %s to %s from backup %d, as of %s.%n",
          node.nodeNames(),
          request.home(),
          number,
          index.startTime());
    } catch (DamagedBackupException e) {
      throw new IOException(
          source.wasRemoved(number)
              ? "The retention has removed backup %d during the restore. Choose one that is kept for longer with --backup N."
                  .formatted(number)
              : e.getMessage()
                  + " Restore the rest of this backup with --accept-damage. Or find an intact one with check-backup, and restore it with --backup N, which loses the writes since that backup.",
          e);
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
      resumeBackups(request, out);
    }
  }

  /** The key file is usually not in a directory that a backup contains. */
  private static void resumeBackups(Request request, PrintStream out) {
    try {
      Settings settings = NodeHome.settings(request.home(), request.conf(), request.environment());
      Path file = settings.belowHome(settings.get(BackupParameters.KEY_FILE));
      if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
        request.key().orElseThrow().write(file);
      }
      if (settings.get(BackupParameters.TARGET).isEmpty()) {
        out.println(
            "WARNING: The restored configuration has no backup_target. Set it before you start the node.");
      }
    } catch (IOException e) {
      out.println("WARNING: Copy the key to backup_key_file yourself: " + FileTrouble.textOf(e));
    }
    out.println("The cluster makes no backups until you run: sluice backup --take-over");
  }

  private static NodeBackup select(BackupIndex index, OptionalInt id) throws IOException {
    List<NodeBackup> matching =
        index.nodes().stream().filter(node -> id.isEmpty() || node.hasNode(id.getAsInt())).toList();
    if (matching.size() != 1) {
      throw new IOException(
          "The backup contains %s. Select one of them with --node ID."
              .formatted(
                  index.nodes().stream()
                      .map(NodeBackup::nodeNames)
                      .collect(Collectors.joining(", "))));
    }
    return matching.get(0);
  }

  private void restore(BackupSource source, BackupIndex index, NodeBackup node) throws IOException {
    var cluster = new ClusterState(index, chunks);
    var previous = new PreviousDirectories(request.home(), request.previous());
    var lists = new SenderLists(request);
    UnfinishedCommand marker = new UnfinishedCommand(request.home());
    Set<Path> directories = new TreeSet<>(dataRoots.values());
    directories.addAll(disks);
    try (StoppedNode stopped = StoppedNode.require(request.home(), directories)) {
      Optional<List<String>> resumed = marker.resume(COMMAND);
      for (Path directory : directories) {
        // The operator may have moved the old data back since the interruption.
        if (resumed.isEmpty() || !Files.exists(directory.resolve(RESTORING))) {
          requireEmpty(directory);
        }
      }
      Map<String, StoredFile> files = cluster.filesOf(node);

      Map<String, StoredFile> configuration = new TreeMap<>(files);
      configuration.keySet().removeIf(name -> dataRoots.containsKey(name.split("/", 2)[0]));
      files.keySet().removeAll(configuration.keySet());
      if (!request.acceptsDamage()) {
        new BackupCheck(chunks, /* quick= */ true).verify(files);
        new BackupCheck(chunks, /* quick= */ false).verify(configuration);
      }

      PrivateFiles.createDirectories(request.home());
      // An interrupted restore may have replaced the configuration already.
      List<String> formerLists =
          resumed.orElseGet(
              () ->
                  node.hasDataNode()
                      ? lists.read(previous.of(roots.get(Parameters.DN_SYSTEM_DIR.key())))
                      : List.of());
      marker.begin(COMMAND, formerLists);
      for (Path directory : directories) {
        markAndClear(directory);
      }
      write(
          files,
          new RestoreProgress(files.values().stream().mapToLong(StoredFile::lengthBytes).sum(), out)
              ::add);
      write(configuration, bytes -> {});
      if (node.hasConfigNode()) {
        Path directory = roots.get(Parameters.CN_SYSTEM_DIR.key());
        new Descent(directory).write(index.startedAtMs());
        new LaterAccess(cluster.metadata(), index, out)
            .keep(
                directory,
                previous.of(directory),
                source,
                new LastStop(request.home()),
                request.key().isPresent());
      }
      lists.keep(formerLists, out);
      if (request.closed()) {
        closeToSenders();
      }
      if (node.hasDataNode()) {
        new DroppedRegionsFile(roots.get(Parameters.DN_SYSTEM_DIR.key()))
            .write(cluster.droppedRegions(files.keySet()));
        for (String subdirectory : List.of("raft", "regions")) {
          PrivateFiles.createDirectories(
              roots.get(Parameters.DN_DATA_DIR.key()).resolve(subdirectory));
        }
      }
      for (Path directory : directories) {
        Files.delete(directory.resolve(RESTORING));
        DurableFiles.syncFolder(directory);
      }
      marker.finish();
    }
  }

  private void closeToSenders() throws IOException {
    for (Parameter<String> directory :
        List.of(Parameters.CN_SYSTEM_DIR, Parameters.DN_SYSTEM_DIR)) {
      if (roots.containsKey(directory.key())) {
        StoredSettings stored = StoredSettings.in(roots.get(directory.key()));
        Map<Parameter<?>, String> values = stored.read();
        values.put(Parameters.SYNC_CLOSED, "true");
        stored.write(values);
      }
    }
  }

  private static void markAndClear(Path directory) throws IOException {
    PrivateFiles.createDirectories(directory);
    PrivateFiles.create(directory.resolve(RESTORING)).close();
    DurableFiles.syncFolder(directory);
    for (Path entry : entries(directory)) {
      if (!entry.endsWith(RESTORING)) {
        DurableFiles.deleteTree(entry);
      }
    }
  }

  private static void requireEmpty(Path directory) throws IOException {
    if (!entries(directory).isEmpty()) {
      throw new IOException(
          ("%s is not empty, and a restore never replaces data. Move the node's data directories"
                  + " away, or choose another home.")
              .formatted(directory));
    }
  }

  /** Lists a directory, which may be missing or be the root of a file system. */
  private static List<Path> entries(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(entry -> !entry.endsWith("lost+found")).toList();
    }
  }

  private void write(Map<String, StoredFile> files, LongConsumer progress) throws IOException {
    Set<Path> changed = new HashSet<>();
    var places = new LogPlaces(disks, files);
    ChunkSource content =
        request.acceptsDamage()
            ? new FilledChunks(
                chunks,
                damage ->
                    out.println(
                        "WARNING: "
                            + damage
                            + " The restored file is corrupt; see docs/operate/recovery.md."))
            : chunks;
    try (var downloads = new Transfers()) {
      for (Map.Entry<String, StoredFile> file : files.entrySet()) {
        String[] name = file.getKey().split("/", 2);
        Path target = places.diskOf(file.getKey()).orElse(roots.get(name[0])).resolve(name[1]);
        if (!dataRoots.containsKey(name[0]) && Files.exists(target)) {
          if (Files.size(target) == file.getValue().lengthBytes()
              && DurableFiles.crc32c(target) == file.getValue().crc32c()) {
            continue;
          }
          keepAside(target);
        }
        PrivateFiles.createDirectories(target.getParent());
        downloads.start(() -> content.extract(file.getValue(), file.getKey(), target, progress));
        changed.add(target.getParent());
        if (name[0].equals(Parameters.DN_DATA_DIR.key())
            && target.getFileName().toString().startsWith("manifest-")) {
          PrivateFiles.create(new RegionFolder(target.getParent()).restoredMark()).close();
        }
        if (target.endsWith("current/raft-meta")) {
          // Ratis logs an error if a log has no directory for snapshots.
          PrivateFiles.createDirectories(target.getParent().resolveSibling("sm"));
        }
      }
      downloads.await();
    }
    for (Path directory : changed) {
      DurableFiles.syncFolder(directory);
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
