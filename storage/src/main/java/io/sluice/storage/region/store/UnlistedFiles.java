package io.sluice.storage.region.store;

import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Complete TsFiles that are newer than the manifest. After a crash, replaying the log writes them
 * again. If the manifest was replaced by an older one, they may be the only copy of their points,
 * so they are kept until they have been written again.
 */
final class UnlistedFiles {
  private static final Logger LOG = LoggerFactory.getLogger(UnlistedFiles.class);

  private final Path directory;

  UnlistedFiles(RegionFolder folder) {
    this.directory = folder.root().resolve("unlisted");
  }

  /** Moves a file out of the region's files. */
  void keep(Path file) throws IOException {
    LOG.info("Moving {} to {}: it is newer than the manifest", file, directory);
    Files.createDirectories(directory);
    Files.move(file, pathOf(file), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Returns the path at which {@link #keep} keeps one of the region's files. */
  Path pathOf(Path file) {
    return directory.resolve(file.getFileName());
  }

  /** Deletes the files whose ranges the manifest lists by now. */
  void release(List<SealedFile> listed) {
    if (!Files.isDirectory(directory)) {
      return;
    }
    Set<Path> names =
        listed.stream().map(one -> one.path().getFileName()).collect(Collectors.toSet());
    boolean remaining = false;
    try (DirectoryStream<Path> kept = Files.newDirectoryStream(directory)) {
      for (Path file : kept) {
        if (names.contains(file.getFileName())) {
          Files.delete(file);
        } else {
          remaining = true;
        }
      }
      if (!remaining) {
        Files.delete(directory);
      }
    } catch (IOException e) {
      LOG.warn("Cannot delete the obsolete files in {}", directory, e);
    }
  }
}
