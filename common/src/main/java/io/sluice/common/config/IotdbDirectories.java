package io.sluice.common.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Recognizes the directories of an IoTDB server, into which a node must not write. */
final class IotdbDirectories {
  /** By default, all directories of an IoTDB node are in one with such a name. */
  private static final Set<String> NODE_DIRECTORIES = Set.of("confignode", "datanode");

  private IotdbDirectories() {}

  /** Returns the IoTDB directory that is or contains {@code directory}, which need not exist. */
  static Optional<Path> around(Path directory) throws IOException {
    for (Path at = directory; at != null; at = at.getParent()) {
      if (Files.exists(at)) {
        // The parents of a symbolic link are not those of its target.
        return aroundExisting(at.toRealPath());
      }
    }
    return Optional.empty();
  }

  private static Optional<Path> aroundExisting(Path directory) throws IOException {
    for (Path at = directory; at.getFileName() != null; at = at.getParent()) {
      boolean ofNode =
          NODE_DIRECTORIES.contains(at.getFileName().toString())
              && isSystemDirectory(at.resolve("system"));
      if (ofNode
          || isSystemDirectory(at)
          || Files.exists(at.resolve(".iotdb-lock"))
          || (Files.isDirectory(at.resolve("sequence"))
              && Files.isDirectory(at.resolve("unsequence")))) {
        return Optional.of(at);
      }
    }
    return Optional.empty();
  }

  private static boolean isSystemDirectory(Path directory) throws IOException {
    return Files.exists(directory.resolve("confignode-system.properties"))
        || isIdentityFile(directory.resolve("system.properties"))
        || isIdentityFile(directory.resolve("schema/system.properties"));
  }

  /** Returns whether IoTDB has written the file. Sluice has a {@code system.properties} too. */
  static boolean isIdentityFile(Path file) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && Files.readString(file, StandardCharsets.ISO_8859_1).contains("iotdb_version=");
  }
}
