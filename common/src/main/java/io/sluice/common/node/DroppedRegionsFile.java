package io.sluice.common.node;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The regions of a restored DataNode whose databases were deleted while the backup was taken: the
 * data still has them, and the metadata no longer does. See {@code docs/formats/backup.md}.
 */
public final class DroppedRegionsFile {
  private static final String VERSION = "version=1\n";

  private final Path file;

  /** Refers to the file in a DataNode's system directory. */
  public DroppedRegionsFile(Path systemDirectory) {
    this.file = systemDirectory.resolve("dropped-regions");
  }

  /** Replaces the list durably. An empty list has no file. */
  public void write(Set<UUID> regions) throws IOException {
    if (regions.isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      String lines = regions.stream().map(id -> id + "\n").collect(Collectors.joining());
      DurableFiles.replace(file, ChecksummedText.seal(VERSION + lines));
    }
  }

  /** Returns the listed regions. */
  public Set<UUID> read() throws IOException {
    if (!Files.exists(file)) {
      return Set.of();
    }
    return ChecksummedText.open(Files.readString(file, StandardCharsets.ISO_8859_1))
        .filter(body -> body.startsWith(VERSION))
        .orElseThrow(
            () -> new IOException(file + " is corrupt or has an unknown version. Delete it."))
        .lines()
        .skip(1)
        .map(UUID::fromString)
        .collect(Collectors.toUnmodifiableSet());
  }
}
