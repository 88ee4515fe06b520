package io.sluice.datanode.replication.group;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** A set of regions in a checksummed text file. Thread-safe. */
final class RegionSetFile {
  private final Path file;
  private Set<UUID> written;

  /**
   * @throws IOException when the file is not what was written
   */
  RegionSetFile(Path file) throws IOException {
    this.file = file;
    this.written = Files.exists(file) ? read(file) : Set.of();
  }

  private static Set<UUID> read(Path file) throws IOException {
    String body =
        ChecksummedText.open(Files.readString(file))
            .orElseThrow(() -> new RegionRefusedException(file + " is corrupt"));
    return body.lines().map(UUID::fromString).collect(Collectors.toCollection(TreeSet::new));
  }

  /** As last written. */
  synchronized Set<UUID> all() {
    return written;
  }

  /** Durable on return. */
  synchronized void write(Collection<UUID> regions) throws IOException {
    Set<UUID> now = new TreeSet<>(regions);
    if (!now.equals(written)) {
      String body = now.stream().map(id -> id + "\n").collect(Collectors.joining());
      DurableFiles.replace(file, ChecksummedText.seal(body));
      written = now;
    }
  }
}
