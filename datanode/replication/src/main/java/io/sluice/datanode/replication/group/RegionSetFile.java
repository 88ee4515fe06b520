package io.sluice.datanode.replication.group;

import io.sluice.common.file.StateFile;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** A set of regions in a checksummed text file. Thread-safe. */
final class RegionSetFile {
  private final StateFile file;
  private Set<UUID> written;

  /**
   * @throws IOException when the file is not what was written
   */
  RegionSetFile(Path file) throws IOException {
    this.file = StateFile.unversioned(file);
    try {
      this.written =
          this.file.read(RegionSetFile::parse, "This replica cannot be opened.").orElse(Set.of());
    } catch (StateFile.DamagedException e) {
      throw new RegionRefusedException(e.getMessage());
    }
  }

  private static Set<UUID> parse(List<String> lines) {
    return lines.stream().map(UUID::fromString).collect(Collectors.toCollection(TreeSet::new));
  }

  /** As last written. */
  synchronized Set<UUID> all() {
    return written;
  }

  /** Durable on return. */
  synchronized void write(Collection<UUID> regions) throws IOException {
    Set<UUID> now = new TreeSet<>(regions);
    if (!now.equals(written)) {
      file.write(now.stream().map(id -> id + "\n").collect(Collectors.joining()));
      written = now;
    }
  }
}
