package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in each data directory which others the node has used. If one of these disappears, its
 * disk is probably not mounted, and creating it again would fill the file system below.
 */
final class UsedDirectories {
  private static final Logger LOG = LoggerFactory.getLogger(UsedDirectories.class);
  private static final String FILE = "data-dirs";

  private final List<Path> roots;
  private final Set<String> used = new HashSet<>();

  /** Reads what the configured directories remember. */
  UsedDirectories(List<Path> roots) {
    this.roots = roots;
    roots.forEach(root -> used.addAll(read(root)));
  }

  private static List<String> read(Path root) {
    try {
      return Files.readAllLines(root.resolve(FILE));
    } catch (IOException absentOrUnreadable) {
      return List.of();
    }
  }

  /** Fails if the node has used the directory, and it no longer exists. */
  void requirePresent(Path root) throws IOException {
    if (used.contains(root.toString()) && Files.notExists(root)) {
      throw new IOException(
          "it has disappeared. Mount its disk or, for a new disk, create the directory");
    }
  }

  /** Records that these directories are in use. Those no longer configured are forgotten. */
  void record(List<Path> opened) {
    opened.forEach(root -> used.add(root.toString()));
    List<String> lines = roots.stream().map(Path::toString).filter(used::contains).toList();
    for (Path root : opened) {
      try {
        if (!lines.equals(read(root)) && (lines.size() > 1 || Files.exists(root.resolve(FILE)))) {
          DurableFiles.replace(
              root.resolve(FILE), String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        }
      } catch (IOException e) {
        LOG.warn("Cannot record the data directories in {}: {}", root, FileTrouble.textOf(e));
      }
    }
  }
}
