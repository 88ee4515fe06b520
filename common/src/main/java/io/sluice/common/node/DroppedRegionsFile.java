package io.sluice.common.node;

import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The regions of a restored DataNode whose databases were deleted while the backup was taken: the
 * data still has them, and the metadata no longer does. See {@code docs/formats/backup.md}.
 */
public final class DroppedRegionsFile {
  private final StateFile file;

  /** Refers to the file in a DataNode's system directory. */
  public DroppedRegionsFile(Path systemDirectory) {
    this.file = new StateFile(systemDirectory.resolve("dropped-regions"));
  }

  /** Replaces the list durably. An empty list has no file. */
  public void write(Set<UUID> regions) throws IOException {
    if (regions.isEmpty()) {
      file.delete();
    } else {
      file.write(regions.stream().map(id -> id + "\n").collect(Collectors.joining()));
    }
  }

  /** Returns the listed regions. */
  public Set<UUID> read() throws IOException {
    return file.read(
            lines -> lines.stream().map(UUID::fromString).collect(Collectors.toUnmodifiableSet()),
            "Delete it.")
        .orElse(Set.of());
  }
}
