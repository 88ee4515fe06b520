package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Provides the content of the files in a backup. */
public interface ChunkSource {
  /**
   * Returns the content of a chunk.
   *
   * @param name of the file that it belongs to, for the error message
   * @throws DamagedBackupException if it is missing, truncated or altered
   */
  byte[] read(Chunk chunk, String name) throws IOException;

  /** Writes a file that only its owner can read, and syncs it. */
  default void extract(StoredFile file, String name, Path target) throws IOException {
    PrivateFiles.createDirectories(target.getParent());
    try (FileChannel channel = PrivateFiles.create(target)) {
      OutputStream out = Channels.newOutputStream(channel);
      for (Chunk chunk : file.chunks()) {
        out.write(read(chunk, name));
      }
      channel.force(true);
    }
  }
}
