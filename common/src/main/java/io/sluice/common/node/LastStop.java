package io.sluice.common.node;

import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The file in which a ConfigNode notes when it was stopped. It exists only until the next start,
 * and is not part of a backup, so a restore can tell how long the cluster has run.
 */
public record LastStop(Path home) {
  private StateFile file() {
    return StateFile.unversioned(home.resolve("run").resolve("stopped"));
  }

  /** Notes that a node of this cluster has stopped. */
  public void write(UUID clusterId, long nowMs) throws IOException {
    Files.createDirectories(file().path().getParent());
    file().write(clusterId + "\n" + nowMs + "\n");
  }

  /** Removes the note durably. */
  public void delete() throws IOException {
    file().delete();
  }

  /** Returns when a node of this cluster was stopped here, if it has not run here since. */
  public OptionalLong read(UUID clusterId) throws IOException {
    return file()
        .readIfIntact(
            lines ->
                lines.get(0).equals(clusterId.toString())
                    ? OptionalLong.of(Long.parseLong(lines.get(1)))
                    : OptionalLong.empty())
        .orElse(OptionalLong.empty());
  }
}
