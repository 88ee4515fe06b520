package io.sluice.maintenance.backup;

import io.sluice.common.config.Parameters;
import io.sluice.common.file.UuidDirectories;
import io.sluice.maintenance.store.LogState;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A copy of a DataNode's replica of one log: the log, its own manifest, and its regions. */
final class ReplicaCopy {
  private static final int ROUNDS_MAX = 20;

  private final Path data;
  private final UUID id;
  private final FileCopier copier;

  /** By directory. The log's own directory counts as a region. */
  private final Map<Path, RegionCopy> regions = new HashMap<>();

  private final Map<String, StoredFile> files = new HashMap<>();

  /** Prepares to copy the log {@code id} from the data directory {@code data}. */
  ReplicaCopy(Path data, UUID id, FileCopier copier) {
    this.data = data;
    this.id = id;
    this.copier = copier;
  }

  /** Copies the replica; returns nothing if it is being created or removed. */
  Optional<LogState> take() throws IOException {
    Path root = data.resolve("regions").resolve(id.toString());
    Path raft = data.resolve("raft").resolve(id.toString());
    // Copying the sealed files can take hours, for which the log is neither held nor copied.
    copyRegions(root);
    try (RaftLogCopy log = new RaftLogCopy(raft, nameOf(raft), copier)) {
      List<Path> listed = copyRegions(root);
      for (int round = 0; round < ROUNDS_MAX; round++) {
        if (!regions.containsKey(root)) {
          return Optional.empty();
        }
        LogState state = log.take(regions.get(root).index());
        Set<Path> before = Set.copyOf(listed);
        listed = regionDirectories(root);
        if (alignRegions(listed, before, state.end().index())) {
          files.putAll(log.files());
          regions.values().forEach(region -> files.putAll(region.files()));
          return Optional.of(state);
        }
      }
    }
    throw new NodeChangedException("the log in " + raft + " does not reach all its manifests");
  }

  /** Copies the log's own manifest first: every region is then at least as far as it requires. */
  private List<Path> copyRegions(Path root) throws IOException {
    regions.clear();
    copyRegion(root);
    List<Path> listed = regionDirectories(root);
    for (Path directory : listed.subList(1, listed.size())) {
      copyRegion(directory);
    }
    return listed;
  }

  /**
   * Completes the regions for a log that ends at {@code endIndex}.
   *
   * @param before the regions that existed before the log was copied
   * @return false if a region is now ahead of that log, which must then be copied again
   */
  private boolean alignRegions(List<Path> listed, Set<Path> before, long endIndex)
      throws IOException {
    boolean aligned = true;
    for (Path directory : listed) {
      RegionCopy region = regions.get(directory);
      if (region == null || !region.addLoadedFiles(endIndex)) {
        region = copyRegion(directory);
        aligned &= region == null ? before.contains(directory) : region.addLoadedFiles(endIndex);
      }
    }
    for (RegionCopy region : regions.values()) {
      aligned &= region.isCoveredBy(endIndex);
    }
    return aligned;
  }

  /** Returns the latest copy of the region, or null if it has none. */
  private RegionCopy copyRegion(Path directory) throws IOException {
    RegionCopy.take(directory, nameOf(directory), copier)
        .ifPresent(region -> regions.put(directory, region));
    return regions.get(directory);
  }

  private static List<Path> regionDirectories(Path root) throws IOException {
    List<Path> directories = new ArrayList<>(List.of(root));
    Path shared = root.resolve("regions");
    if (Files.isDirectory(shared)) {
      UuidDirectories.in(shared)
          .forEach(region -> directories.add(shared.resolve(region.toString())));
    }
    return directories;
  }

  private String nameOf(Path directory) {
    return Parameters.DN_DATA_DIR.key() + "/" + data.relativize(directory);
  }

  Map<String, StoredFile> files() {
    return files;
  }
}
