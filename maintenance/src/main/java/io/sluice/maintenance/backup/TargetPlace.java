package io.sluice.maintenance.backup;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks where a directory of backups lies, relative to the node. */
final class TargetPlace {
  static final String WARNING =
      "WARNING: The backups are inside the node's home directory, and would be lost with it.";

  private TargetPlace() {}

  /** Rejects a backup directory that would be copied into itself. */
  static void requireOutside(Path directory, Settings settings, Path conf) throws IOException {
    List<Path> sources = new ArrayList<>(NodeCopy.dataDirectories(settings));
    sources.add(conf);
    sources.add(settings.folder(Parameters.DN_FUNCTION_DIR));
    for (Path source : sources) {
      if (directory.startsWith(source)) {
        throw new IOException(
            "%s is inside the node's directory %s. Choose another one."
                .formatted(directory, source));
      }
    }
  }

  /** Returns false for a mount point in the home directory, and for a link that leaves it. */
  static boolean isInHome(Path directory, Settings settings) {
    try {
      Path home = settings.home().toRealPath();
      Path target = directory.toRealPath();
      return target.startsWith(home)
          && Files.getAttribute(target, "unix:dev").equals(Files.getAttribute(home, "unix:dev"));
    } catch (IOException unreachable) {
      return false;
    }
  }
}
