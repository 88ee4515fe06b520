package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers where the disks of the data directories were mounted. Data that is written below an
 * empty mount point disappears when its disk returns.
 */
final class MountPoints {
  private static final Logger LOG = LoggerFactory.getLogger(MountPoints.class);

  private final Path file;
  private final List<Path> known;

  MountPoints(Path file) {
    this.file = file;
    this.known = read(file);
  }

  private static List<Path> read(Path file) {
    try {
      return Files.readAllLines(file).stream()
          .map(line -> file.getFileSystem().getPath(line))
          .toList();
    } catch (IOException | InvalidPathException absentOrUnreadable) {
      return List.of();
    }
  }

  /** Fails if a directory has no data, and a disk is missing at or above it. */
  void requireMounted(Path root) throws IOException {
    Path regions = ReplicaFolders.in(root).regions();
    Optional<Path> empty =
        withAncestors(root).filter(path -> known.contains(path) && !isMountPoint(path)).findFirst();
    if (empty.isPresent() && Files.notExists(regions)) {
      throw new IOException(
          "no disk is mounted at %s. Mount it or, to use the file system below, create %s"
              .formatted(empty.get(), regions));
    }
  }

  /** Records the present mount points, and keeps those of the directories that are missing. */
  void record(List<Path> opened, List<Path> missing) {
    List<Path> now =
        Stream.concat(
                opened.stream()
                    .flatMap(MountPoints::withAncestors)
                    .filter(MountPoints::isMountPoint),
                missing.stream().flatMap(MountPoints::withAncestors).filter(known::contains))
            .distinct()
            .toList();
    try {
      if (!now.equals(known)) {
        DurableFiles.replace(
            file,
            now.stream()
                .map(path -> path + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      LOG.warn("Cannot record the mount points in {}: {}", file, FileTrouble.textOf(e));
    }
  }

  private static Stream<Path> withAncestors(Path root) {
    return Stream.iterate(
        root.toAbsolutePath(), path -> path != null && path.getParent() != null, Path::getParent);
  }

  private static boolean isMountPoint(Path path) {
    try {
      return !Files.getAttribute(path, "unix:dev")
          .equals(Files.getAttribute(path.getParent(), "unix:dev"));
    } catch (IOException | UnsupportedOperationException absentOrUnknown) {
      return false;
    }
  }
}
