package io.sluice.common.node;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The file in which a ConfigNode notes when it was stopped. It exists only until the next start,
 * and is not part of a backup, so a restore can tell how long the cluster has run.
 */
public record LastStop(Path home) {
  private Path file() {
    return home.resolve("run").resolve("stopped");
  }

  /** Notes that a node of this cluster has stopped. */
  public void write(UUID clusterId, long nowMs) throws IOException {
    Files.createDirectories(file().getParent());
    DurableFiles.replace(file(), ChecksummedText.seal(clusterId + "\n" + nowMs + "\n"));
  }

  /** Removes the note durably. */
  public void delete() throws IOException {
    if (Files.deleteIfExists(file())) {
      DurableFiles.syncFolder(file().getParent());
    }
  }

  /** Returns when a node of this cluster was stopped here, if it has not run here since. */
  public OptionalLong read(UUID clusterId) throws IOException {
    String text =
        Files.exists(file()) ? new String(Files.readAllBytes(file()), StandardCharsets.UTF_8) : "";
    List<String> lines = ChecksummedText.open(text).orElse("").lines().toList();
    return lines.size() == 2 && lines.get(0).equals(clusterId.toString())
        ? OptionalLong.of(Long.parseLong(lines.get(1)))
        : OptionalLong.empty();
  }
}
