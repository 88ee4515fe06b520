package io.sluice.maintenance.home;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.config.StoredSettings;
import io.sluice.common.file.UuidDirectories;
import io.sluice.common.rpc.BackupPart;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A home directory with a ConfigNode, a DataNode or both.
 *
 * @param conf the configuration directory
 */
public record NodeHome(
    Path directory,
    Path conf,
    Settings settings,
    Optional<IdentityFile> configNode,
    Optional<IdentityFile> dataNode) {
  /**
   * Reads the configuration and the identity files.
   *
   * @throws IOException if no node has ever started there
   */
  public static NodeHome read(Path directory, Path conf, Map<String, String> environment)
      throws IOException {
    Settings settings = settings(directory, conf, environment);
    NodeHome home =
        new NodeHome(
            directory,
            conf,
            settings,
            IdentityFile.read(settings.folder(Parameters.CN_SYSTEM_DIR).resolve("identity")),
            IdentityFile.read(
                settings.folder(Parameters.DN_SYSTEM_DIR).resolve("system.properties")));
    if (home.configNode().isEmpty() && home.dataNode().isEmpty()) {
      throw new IOException(
          directory + " holds no node. Pass the --home and --conf with which the node is started.");
    }
    return home;
  }

  /** Reads the configuration of a home, in which no node needs to have started. */
  public static Settings settings(Path directory, Path conf, Map<String, String> environment)
      throws IOException {
    try {
      Settings fromFiles = Settings.read(conf, directory, environment);
      return fromFiles.overriddenBy(
          StoredSettings.of(fromFiles, List.of("confignode", "datanode")).read());
    } catch (SettingsException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns this home without the node that a copy leaves out. */
  public NodeHome limitedTo(BackupPart part) {
    return new NodeHome(
        directory,
        conf,
        settings,
        configNode.filter(node -> part != BackupPart.DATA_NODE),
        dataNode.filter(node -> part != BackupPart.CONFIG_NODE));
  }

  /** Returns the ID of the cluster, and fails if the two roles disagree about it. */
  public UUID clusterId() throws IOException {
    UUID id = configNode.or(() -> dataNode).orElseThrow().clusterId();
    if (dataNode.isPresent() && !dataNode.get().clusterId().equals(id)) {
      throw new IOException(
          "The ConfigNode and the DataNode in %s belong to different clusters. See docs/operate/recovery.md."
              .formatted(directory));
    }
    return id;
  }

  /** Returns the directories of all logs and regions. Some may have no manifest. */
  public List<RegionFolder> regions() throws IOException {
    List<RegionFolder> regions = new ArrayList<>();
    for (Path data : settings.folders(Parameters.DN_DATA_DIR)) {
      addRegions(data, regions);
    }
    return regions;
  }

  /** The regions of a shared log are inside its directory. */
  private static void addRegions(Path parent, List<RegionFolder> regions) throws IOException {
    Path all = parent.resolve("regions");
    for (UUID id : Files.isDirectory(all) ? UuidDirectories.in(all) : List.<UUID>of()) {
      Path directory = all.resolve(id.toString());
      regions.add(new RegionFolder(directory));
      addRegions(directory, regions);
    }
  }

  /** Returns the Raft directory that the ConfigNode of the given cluster has. */
  public Path metadataLog(UUID clusterId) {
    return settings.folder(Parameters.CN_SYSTEM_DIR).resolve("raft").resolve(clusterId.toString());
  }
}
