package io.sluice.datanode.statement.load;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;

/** Recognizes the directories of an IoTDB installation. */
final class IotdbInstallation {
  /** IoTDB keeps hard links to outdated TsFiles in these, and files that it has not loaded. */
  private static final Set<String> INTERNAL =
      Set.of("consensus", "ext", "load", "pipe", "snapshot", "sync", "system", "wal");

  private static final List<String> CONFIGURATION =
      List.of("conf/iotdb-system.properties", "conf/iotdb-datanode.properties");

  private IotdbInstallation() {}

  /** Returns whether a data directory belongs to an IoTDB node rather than being a bare copy. */
  static boolean owns(Path dataDirectory) {
    return Files.exists(dataDirectory.resolve(".iotdb-lock"))
        || Files.isDirectory(dataDirectory.resolve("load"))
        || isBesideSystemDirectory(dataDirectory);
  }

  /** Older versions keep the file one level deeper. */
  private static boolean isBesideSystemDirectory(Path directory) {
    return Files.exists(directory.resolveSibling("system/system.properties"))
        || Files.exists(directory.resolveSibling("system/schema/system.properties"));
  }

  /** Returns whether the TsFiles below a directory are not part of IoTDB's current data. */
  static boolean isInternal(Path directory) {
    return INTERNAL.contains(String.valueOf(directory.getFileName()))
        && (Files.isDirectory(directory.resolveSibling(StoredFile.SEQUENCE))
            || Files.isDirectory(directory.resolveSibling(StoredFile.UNSEQUENCE))
            || isBesideSystemDirectory(directory)
            || Files.isDirectory(directory.resolveSibling("data/datanode")));
  }

  /** Returns whether a symbolic link stands where IoTDB keeps its current data. */
  static boolean leadsToData(Path link) {
    String parent = String.valueOf(link.getParent().getFileName());
    return Files.isDirectory(link)
        && (parent.endsWith(StoredFile.SEQUENCE)
            || link.getFileName().toString().endsWith(StoredFile.SEQUENCE)
            || Files.isDirectory(link.resolve(StoredFile.SEQUENCE))
            || Files.isDirectory(link.resolve("data/sequence"))
            || Files.isDirectory(link.resolve("datanode")));
  }

  /**
   * Returns all of a node's {@code dn_data_dirs} if a directory is the node's home, or if it is
   * inside that home and contains one of them.
   */
  static List<Path> dataDirectoriesOf(Path directory) throws IOException {
    List<Path> all = configuredDataDirectories(directory);
    for (Path home = directory.getParent(); home != null; home = home.getParent()) {
      List<Path> configured = configuredDataDirectories(home);
      if (configured.stream().anyMatch(one -> one.startsWith(directory))) {
        all.addAll(configured);
      }
    }
    return all;
  }

  /** Returns the existing directories in {@code dn_data_dirs}, if {@code home} configures any. */
  private static List<Path> configuredDataDirectories(Path home) throws IOException {
    List<Path> directories = new ArrayList<>();
    for (String name : CONFIGURATION) {
      if (!Files.isRegularFile(home.resolve(name)) || !Files.isReadable(home.resolve(name))) {
        continue;
      }
      Properties settings = new Properties();
      try (Reader text = Files.newBufferedReader(home.resolve(name), StandardCharsets.ISO_8859_1)) {
        settings.load(text);
        for (String entry : settings.getProperty("dn_data_dirs", "").split("[,;]", -1)) {
          Path directory = home.resolve(entry.strip());
          if (!entry.isBlank() && Files.isDirectory(directory)) {
            directories.add(directory.toRealPath());
          }
        }
      } catch (IllegalArgumentException e) {
        throw new IOException(home.resolve(name) + " is malformed", e);
      }
    }
    return directories;
  }
}
