package io.sluice.maintenance.store;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The complete backups of one cluster. */
public interface BackupSource extends Closeable {
  /** Returns the store that has the content of all files. */
  ChunkStore chunks();

  /** Returns the numbers of the backups, in ascending order. */
  List<Integer> numbers() throws IOException;

  /** Reads the index of a backup. */
  BackupIndex index(int number) throws IOException;

  /**
   * Returns the stripes that protect a backup. One of version 0.5.0 has none of its own, but shares
   * most chunks with the latest.
   */
  default List<Stripe> stripesOf(int number, BackupIndex index) throws IOException {
    int latest = Collections.max(numbers());
    try {
      return index.stripes().isEmpty() && number != latest
          ? index(latest).stripes()
          : index.stripes();
    } catch (DamagedBackupException latestIsUnreadable) {
      return List.of();
    }
  }

  /** Describes the damage of one of the two copies of a readable index. */
  Optional<String> indexDamage(int number) throws IOException;

  /** Returns whether the retention has removed a backup since this source was opened. */
  default boolean wasRemoved(int number) throws IOException {
    return false;
  }
}
