package io.sluice.datanode.replication.scrub;

import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.UUID;

/** The sealed files in the scheduled backups of a cluster. */
@FunctionalInterface
public interface BackedUpFiles {
  /** For a cluster without such backups. */
  BackedUpFiles NONE = (region, file, target) -> OptionalInt.empty();

  /**
   * Copies a file of the region that has the same length and checksum, and syncs the copy.
   *
   * @return the number of the backup, or nothing if none has the file
   * @throws IOException if the backups cannot be read
   */
  OptionalInt copy(UUID region, SealedFile file, Path target) throws IOException;
}
