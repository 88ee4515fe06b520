package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the files from the backups that keep a region from opening, because they are missing or
 * truncated, as after the repair of a file system.
 */
public final class LostFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LostFiles.class);

  /** The start of the node waits for them. More mean that a directory is lost. */
  private static final int FILES_MAX = 10;

  private LostFiles() {}

  static boolean isLost(SealedFile file) throws IOException {
    return !Files.isRegularFile(file.path()) || Files.size(file.path()) != file.lengthBytes();
  }

  /** Returns whether the closed region has lacked files, and now has them all. */
  public static boolean replace(RegionFolder folder, BackedUpFiles backups) {
    try {
      Optional<Path> manifest = Manifest.newestIn(folder.root());
      return manifest.isPresent()
          && replace(folder, ManifestListing.read(manifest.get(), folder.files()), backups);
    } catch (IOException e) {
      LOG.warn("Cannot take the lost files of {} from a backup: {}", folder.root(), e.getMessage());
      return false;
    }
  }

  private static boolean replace(
      RegionFolder folder, ManifestListing listing, BackedUpFiles backups) throws IOException {
    List<SealedFile> lost = new ArrayList<>();
    for (SealedFile file : listing.files()) {
      if (isLost(file)) {
        lost.add(file);
      }
    }
    if (lost.isEmpty() || lost.size() > FILES_MAX) {
      return false;
    }
    var arriving = new FileReplacement(folder, listing.identity());
    try {
      for (SealedFile file : lost) {
        Path copy = arriving.begin().resolve(file.path().getFileName());
        int backup = backups.copy(listing.identity().regionId(), file, copy);
        new FileKey(copy, file.lengthBytes(), file.crc32c()).check();
        Files.move(copy, file.path(), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.syncFolder(folder.files());
        LOG.warn(
            "{} was missing or truncated, and is repaired from backup {}", file.path(), backup);
      }
    } finally {
      arriving.clear();
    }
    return true;
  }
}
