package io.sluice.common.config;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Marks a copy of a cluster whose only ConfigNode is the one in its own home (ADR 124). The
 * configured lists of ConfigNodes may still name the original, so the node ignores them.
 */
public record SoleConfigNode(Path configNodeDirectory) {
  private Path file() {
    return configNodeDirectory.resolve("sole-confignode");
  }

  boolean isMarked() {
    return Files.exists(file());
  }

  /** Takes effect at the next start of the node. */
  public void mark() throws IOException {
    DurableFiles.replacePrivately(file(), new byte[0]);
  }

  /** Removes the mark, if there is one. */
  public void unmark() throws IOException {
    if (Files.deleteIfExists(file())) {
      DurableFiles.syncFolder(configNodeDirectory);
    }
  }
}
