package io.sluice.storage.region.scrub;

import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

/** The sealed files in the scheduled backups of a cluster. */
@FunctionalInterface
public interface BackedUpFiles {
  /** For a cluster without such backups. */
  BackedUpFiles NONE =
      (region, file, target) -> {
        throw new NoIntactCopyException();
      };

  /**
   * Copies a file of the region that has the same length and checksum, and syncs the copy.
   *
   * @return the number of the backup
   * @throws NoIntactCopyException if none has the file
   * @throws IOException if the backups cannot be read
   */
  int copy(UUID region, SealedFile file, Path target) throws IOException;
}
