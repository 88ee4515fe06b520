package io.sluice.maintenance.store;

import java.io.IOException;
import java.util.List;

/** A place to which the copy of a node is being added. */
public interface BackupTarget {
  /** Returns the store that takes the content of all files. */
  ChunkStore chunks();

  /** Returns the nodes that have been copied for the next backup. */
  List<NodeBackup> pending();

  /**
   * Returns the pending index and then the latest complete one, where they exist. Their sealed
   * files need not be read again.
   */
  List<BackupIndex> earlier() throws IOException;

  /** Saves the nodes that have been copied so far. */
  void savePending(BackupIndex index) throws IOException;

  /** Adds a complete backup and ends the pending one, in one atomic step. Returns its number. */
  int complete(BackupIndex index) throws IOException;
}
