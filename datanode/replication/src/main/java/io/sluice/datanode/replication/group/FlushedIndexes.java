package io.sluice.datanode.replication.group;

import io.sluice.common.file.StateFile;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The index that each region's manifest had reached when a shared log last released entries. An
 * idle region's manifest is normally behind the start of the log, so only this file reveals a
 * region directory that was replaced by an older copy. Thread-safe.
 */
final class FlushedIndexes {
  private final StateFile file;
  private Map<UUID, Long> written;

  FlushedIndexes(Path file) throws IOException {
    this.file = StateFile.unversioned(file);
    try {
      this.written =
          this.file.read(FlushedIndexes::parse, "Delete it and restart.").orElse(Map.of());
    } catch (StateFile.DamagedException e) {
      throw new RegionRefusedException(e.getMessage());
    }
  }

  private static Map<UUID, Long> parse(List<String> lines) {
    Map<UUID, Long> indexes = new TreeMap<>();
    for (String line : lines) {
      int space = line.indexOf(' ');
      indexes.put(
          UUID.fromString(line.substring(0, space)), Long.valueOf(line.substring(space + 1)));
    }
    return indexes;
  }

  /** Returns the recorded index of the region, or 0 if there is none. */
  synchronized long of(UUID region) {
    return written.getOrDefault(region, 0L);
  }

  /** Replaces all indexes. They are durable on return. */
  synchronized void write(Map<UUID, Long> indexes) throws IOException {
    Map<UUID, Long> sorted = new TreeMap<>(indexes);
    if (!sorted.equals(written)) {
      StringBuilder body = new StringBuilder();
      sorted.forEach((region, index) -> body.append(region).append(' ').append(index).append('\n'));
      file.write(body);
      written = sorted;
    }
  }
}
