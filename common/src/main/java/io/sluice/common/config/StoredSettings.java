package io.sluice.common.config;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The values that SET CONFIGURATION has stored in the system directories of a process. They
 * override the configuration files, which a node never changes (ADR 46).
 */
public final class StoredSettings {
  /** Stores nothing, for a node without configuration files. */
  public static final StoredSettings NONE = new StoredSettings(List.of());

  static final String FILE = "set-configuration.properties";

  private final List<Path> files;

  private StoredSettings(List<Path> files) {
    this.files = files;
  }

  /**
   * Refers to the values of the nodes in one process.
   *
   * @param roles {@code confignode}, {@code datanode} or both; the last one takes precedence
   */
  public static StoredSettings of(Settings settings, List<String> roles) {
    return new StoredSettings(
        roles.stream()
            .map(role -> settings.folder(NodePlacement.OF_ROLE.get(role).systemDirectory()))
            .map(directory -> directory.resolve(FILE))
            .toList());
  }

  /** Refers to the values in the system directory of one node. */
  public static StoredSettings in(Path directory) {
    return new StoredSettings(List.of(directory.resolve(FILE)));
  }

  /** Returns the stored values in a map that the caller may change. */
  public Map<Parameter<?>, String> read() throws IOException {
    Map<Parameter<?>, String> values = new HashMap<>();
    for (Path file : files) {
      values.putAll(PropertiesFile.read(file));
    }
    return values;
  }

  /** Replaces the stored values durably. */
  public void write(Map<Parameter<?>, String> values) throws IOException {
    for (Path file : files) {
      if (!values.isEmpty()) {
        Files.createDirectories(file.getParent());
        // The values can include the password of a key store.
        DurableFiles.replacePrivately(
            file, PropertiesFile.bytes(values, "Values from SET CONFIGURATION"));
      } else if (Files.deleteIfExists(file)) {
        DurableFiles.syncFolder(file.getParent());
      }
    }
  }
}
