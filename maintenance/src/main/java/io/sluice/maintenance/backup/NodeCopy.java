package io.sluice.maintenance.backup;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.NodeTlsParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.UuidDirectories;
import io.sluice.common.raft.log.LiveLog.Position;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.confignode.raft.StoredMetadata;
import io.sluice.maintenance.home.IdentityFile;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.store.LogState;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to copy everything in a home directory that a restored node needs. */
final class NodeCopy {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCopy.class);

  private static final List<Parameter<String>> DATA_DIRECTORIES =
      List.of(
          Parameters.CN_SYSTEM_DIR,
          Parameters.DN_SYSTEM_DIR,
          Parameters.DN_DATA_DIR,
          Parameters.DN_SYNC_DIR);

  private static final List<Parameter<String>> TLS_STORES =
      List.of(
          ClientTlsParameters.KEY_STORE_PATH,
          ClientTlsParameters.TRUST_STORE_PATH,
          NodeTlsParameters.KEY_STORE,
          NodeTlsParameters.TRUST_STORE);

  /** The subdirectories of the sync directory that hold more than files in transit. */
  private static final List<String> SYNC_STATE = List.of("baselines", "dropped");

  private final NodeHome home;
  private final Settings settings;
  private final FileCopier copier;
  private final Map<String, String> directories = new TreeMap<>();
  private final Map<UUID, LogState> logs = new TreeMap<>();
  private final NavigableMap<String, StoredFile> files = new TreeMap<>();

  NodeCopy(NodeHome home, FileCopier copier) {
    this.home = home;
    this.settings = home.settings();
    this.copier = copier;
  }

  static List<Path> dataDirectories(Settings settings) {
    return DATA_DIRECTORIES.stream()
        .flatMap(parameter -> settings.folders(parameter).stream())
        .toList();
  }

  /** Copies the metadata last, so that it knows everything that the data refers to. */
  NodeBackup take(long startedAtMs) throws IOException {
    copyConfiguration();
    if (home.dataNode().isPresent()) {
      copyDataNode();
    }
    if (home.configNode().isPresent()) {
      copyConfigNode();
    }
    return new NodeBackup(
        home.configNode().map(IdentityFile::nodeId).orElse(NodeBackup.NO_NODE),
        home.dataNode().map(IdentityFile::nodeId).orElse(NodeBackup.NO_NODE),
        startedAtMs,
        directories,
        logs,
        files);
  }

  private void copyConfiguration() throws IOException {
    copyTree(home.conf(), NodeBackup.CONF);
    copyTree(directory(Parameters.DN_FUNCTION_DIR), Parameters.DN_FUNCTION_DIR.key());
    for (Parameter<String> store : TLS_STORES) {
      Path file = settings.belowHome(settings.get(store));
      if (!Files.isRegularFile(file) || file.startsWith(home.conf())) {
        continue;
      }
      if (file.startsWith(home.directory())) {
        files.put(NodeBackup.HOME + "/" + home.directory().relativize(file), copier.copy(file));
      } else {
        LOG.warn("{} ({}) is outside the home directory and is not backed up.", file, store.key());
      }
    }
  }

  private void copyTree(Path directory, String name) throws IOException {
    if (!Files.isDirectory(directory)
        || dataDirectories(settings).contains(directory)
        || !isReadable(directory)) {
      return;
    }
    files.putAll(
        copier.copyDirectory(
            directory,
            name,
            file ->
                Files.isDirectory(directory.resolve(file)) || isReadable(directory.resolve(file))));
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        copyTree(entry, name + "/" + entry.getFileName());
      }
    }
  }

  /** A file with credentials for the service manager may be closed to the user of the node. */
  private static boolean isReadable(Path path) {
    boolean readable = Files.isReadable(path);
    if (!readable) {
      LOG.warn("{} cannot be read and is not backed up.", path);
    }
    return readable;
  }

  private void copyDataNode() throws IOException {
    copyStateFiles(directory(Parameters.DN_SYSTEM_DIR), Parameters.DN_SYSTEM_DIR.key());

    Path sync = directory(Parameters.DN_SYNC_DIR);
    copyStateFiles(sync, Parameters.DN_SYNC_DIR.key());
    for (String subdirectory : SYNC_STATE) {
      copyStateFiles(sync.resolve(subdirectory), Parameters.DN_SYNC_DIR.key() + "/" + subdirectory);
    }
    directories.put(Parameters.DN_DATA_DIR.key(), settings.get(Parameters.DN_DATA_DIR));
    for (Path data : settings.folders(Parameters.DN_DATA_DIR)) {
      copyReplicas(data);
    }
  }

  private void copyReplicas(Path data) throws IOException {
    if (!Files.isDirectory(data.resolve("regions"))) {
      // If the disk has failed, the copy is incomplete only while the metadata expects its logs
      // here.
      return;
    }
    for (UUID id : UuidDirectories.in(data.resolve("regions"))) {
      if (logs.containsKey(id)) {
        throw new NodeChangedException("log " + id + " is moving to another disk");
      }
      ReplicaCopy replica = new ReplicaCopy(data, id, copier);
      replica.take().ifPresent(state -> logs.put(id, state));
      files.putAll(replica.files());
    }
  }

  private void copyConfigNode() throws IOException {
    Path directory = directory(Parameters.CN_SYSTEM_DIR);
    String key = Parameters.CN_SYSTEM_DIR.key();
    copyStateFiles(directory, key);
    Path group = home.metadataLog(home.clusterId());
    try (RaftLogCopy log =
        new RaftLogCopy(group, key + "/" + directory.relativize(group), copier)) {
      Position snapshot = StoredMetadata.latestSnapshot(group).orElse(Position.NONE);
      if (snapshot.index() >= 0) {
        Path file = StoredMetadata.snapshotFile(group, snapshot);
        for (Path each : List.of(file, file.resolveSibling(file.getFileName() + ".md5"))) {
          files.put(key + "/" + directory.relativize(each), copier.copy(each));
        }
      }
      LogState state = log.take(snapshot.index());
      Position end = state.end().index() < snapshot.index() ? snapshot : state.end();
      logs.put(home.clusterId(), new LogState(end, state.votedFor(), state.members()));
      files.putAll(log.files());
    }
  }

  /** Copies the small files of a directory, each of which the node replaces atomically. */
  private void copyStateFiles(Path directory, String name) throws IOException {
    // Without sparkplug.current, a restored node knows that it may have missed births.
    // It may also have other mount points and hardware, and it reserves its own disk space.
    Predicate<String> durable =
        file ->
            !file.endsWith("lock")
                && !file.endsWith(".new")
                && !List.of(
                        "sparkplug.current",
                        "mount-points",
                        "reserve",
                        WaitingCopy.FINGERPRINT_FILE)
                    .contains(file);
    files.putAll(copier.copyDirectory(directory, name, durable));
  }

  /** Records the value of a directory parameter in the backup, and returns the directory. */
  private Path directory(Parameter<String> parameter) {
    directories.put(parameter.key(), settings.get(parameter));
    return settings.folder(parameter);
  }
}
