package io.sluice.maintenance.restore;

import io.sluice.common.config.DataDirectories;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.StoredSettings;
import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.maintenance.store.LocalChunks;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The directories that a restore fills, and the place of each file in them. */
final class Destination {
  /** Marks a data directory that holds only what an unfinished restore has written. */
  private static final String RESTORING = "restoring";

  /** By the first part of the files' names. */
  private final Map<String, Path> roots = new HashMap<>();

  /** The keys of the roots that must be empty. The others hold configuration. */
  private final Set<String> dataRoots;

  /** These roots, and the further directories of {@code dn_data_dirs}. */
  private final Set<Path> dataDirectories = new TreeSet<>();

  private final List<Path> disks = new ArrayList<>();

  Destination(Restore.Request request, NodeBackup node) {
    node.directories()
        .forEach(
            (key, stored) -> {
              String path = request.environment().getOrDefault("SLUICE_" + key, stored);
              if (key.equals(Parameters.DN_DATA_DIR.key())) {
                disks.addAll(DataDirectories.of(request.home(), path));
                roots.put(key, disks.get(0));
              } else {
                roots.put(key, request.home().resolve(path).normalize());
              }
            });
    dataRoots = new HashSet<>(roots.keySet());
    dataRoots.remove(Parameters.DN_FUNCTION_DIR.key());
    dataRoots.forEach(key -> dataDirectories.add(roots.get(key)));
    dataDirectories.addAll(disks);
    roots.put(NodeBackup.CONF, request.conf());
    roots.put(NodeBackup.HOME, request.home());
  }

  Path directory(Parameter<String> parameter) {
    return roots.get(parameter.key());
  }

  Set<Path> dataDirectories() {
    return dataDirectories;
  }

  Path metadataLog(ClusterImage image) {
    return directory(Parameters.CN_SYSTEM_DIR)
        .resolve("raft")
        .resolve(image.identity().orElseThrow().clusterId().toString());
  }

  /** Changes the values that SET CONFIGURATION has stored in each system directory. */
  void changeStoredSettings(Consumer<Map<Parameter<?>, String>> change) throws IOException {
    for (Parameter<String> key : List.of(Parameters.CN_SYSTEM_DIR, Parameters.DN_SYSTEM_DIR)) {
      if (directory(key) != null) {
        StoredSettings stored = StoredSettings.in(directory(key));
        Map<Parameter<?>, String> values = stored.read();
        change.accept(values);
        stored.write(values);
      }
    }
  }

  /** Returns whether a file would go among the jars of another node on this machine. */
  boolean isSharedJar(String name, Path home) {
    Path jars = directory(Parameters.DN_FUNCTION_DIR);
    return name.startsWith(Parameters.DN_FUNCTION_DIR.key() + "/")
        && !jars.startsWith(home)
        && Files.exists(jars);
  }

  boolean isData(String name) {
    return dataRoots.contains(name.split("/", 2)[0]);
  }

  /** Fails unless the data directories are empty, or hold what an interrupted restore has left. */
  void requireUnused(boolean resumed) throws IOException {
    for (Path directory : dataDirectories) {
      // The operator may have moved the old data back since the interruption.
      if (!(resumed && Files.exists(directory.resolve(RESTORING)))
          && !entries(directory).isEmpty()) {
        throw new IOException(
            "%s is not empty, and a restore never replaces data. Move the node's data directories away, or choose another home."
                .formatted(directory));
      }
    }
  }

  void mark() throws IOException {
    for (Path directory : dataDirectories) {
      PrivateFiles.createDirectories(directory);
      PrivateFiles.create(directory.resolve(RESTORING)).close();
      DurableFiles.syncFolder(directory);
    }
  }

  void unmark() throws IOException {
    for (Path directory : dataDirectories) {
      if (Files.deleteIfExists(directory.resolve(RESTORING))) {
        DurableFiles.syncFolder(directory);
      }
    }
  }

  /** Chooses the places of files, in the order of their names. */
  Map<String, LocalChunks.Place> place(Map<String, StoredFile> files) {
    var logs = new LogPlaces(disks, files);
    Map<String, LocalChunks.Place> places = new TreeMap<>();
    files.forEach(
        (name, content) -> {
          String[] parts = name.split("/", 2);
          Path root = logs.diskOf(name).orElse(roots.get(parts[0]));
          places.put(name, new LocalChunks.Place(root.resolve(parts[1]), content));
        });
    return places;
  }

  /** Returns the disk that has a restored log. */
  Optional<Path> diskOf(UUID log) {
    return disks.stream()
        .filter(disk -> Files.isDirectory(disk.resolve("regions").resolve(log.toString())))
        .findFirst();
  }

  /** Makes the node reset a restored log at its start, and become its only member. */
  void requestReset(UUID log) throws IOException {
    Optional<Path> disk = diskOf(log);
    if (disk.isPresent()) {
      var folder = new RegionFolder(disk.get().resolve("regions").resolve(log.toString()));
      DurableFiles.replacePrivately(folder.resetSignal(), new byte[0]);
    }
  }

  /** Deletes all other files from the data directories. */
  void retain(Collection<LocalChunks.Place> files) throws IOException {
    Set<Path> kept = new HashSet<>();
    files.forEach(file -> kept.add(file.path()));
    dataDirectories.forEach(directory -> kept.add(directory.resolve(RESTORING)));
    for (Path directory : dataDirectories) {
      retain(directory, kept);
    }
  }

  private static void retain(Path directory, Set<Path> kept) throws IOException {
    boolean changed = false;
    for (Path entry : entries(directory)) {
      boolean isDirectory = Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
      if (isDirectory) {
        retain(entry, kept);
      }
      if (isDirectory ? entries(entry).isEmpty() : !kept.contains(entry)) {
        DurableFiles.deleteTree(entry);
        changed = true;
      }
    }
    if (changed) {
      DurableFiles.syncFolder(directory);
    }
  }

  /** Adds the directories and the marks that a node expects beside the files of a backup. */
  void complete(Map<String, LocalChunks.Place> files) throws IOException {
    for (Map.Entry<String, LocalChunks.Place> file : files.entrySet()) {
      Path path = file.getValue().path();
      if (file.getKey().startsWith(Parameters.DN_DATA_DIR.key() + "/")
          && path.getFileName().toString().startsWith("manifest-")) {
        PrivateFiles.create(new RegionFolder(path.getParent()).restoredMark()).close();
        DurableFiles.syncFolder(path.getParent());
      } else if (path.endsWith("current/raft-meta")) {
        // Ratis logs an error if a log has no directory for snapshots.
        PrivateFiles.createDirectories(path.getParent().resolveSibling("sm"));
      }
    }
    if (!disks.isEmpty()) {
      PrivateFiles.createDirectories(disks.get(0).resolve("raft"));
      PrivateFiles.createDirectories(disks.get(0).resolve("regions"));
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
}
