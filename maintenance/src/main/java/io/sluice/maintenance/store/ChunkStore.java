package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;

/** Stores each distinct chunk of files once. Several threads may read, unless one is adding. */
public abstract class ChunkStore implements ChunkSource {
  /** Returns whether a new backup can refer to a chunk without storing it again. */
  public abstract boolean contains(Chunk chunk) throws IOException;

  /** Whether all chunks of a file are present, and none has been visibly damaged. */
  public final boolean contains(StoredFile file) throws IOException {
    for (Chunk chunk : file.chunks()) {
      if (!contains(chunk)) {
        return false;
      }
    }
    return true;
  }

  /** Stores a chunk, which need not be durable before an index lists it. */
  protected abstract void put(Chunk chunk, byte[] bytes) throws IOException;

  /** Fails like {@link #read} for any damage that can be found without a download. */
  public abstract void require(Chunk chunk, String name) throws IOException;

  /** Returns how much this instance has written for an index. */
  public abstract long writtenBytes(BackupIndex index);

  /** Stores a chunk unless it is present. */
  public final Chunk add(byte[] content) throws IOException {
    Chunk chunk = Chunk.ofContent(content);
    if (!contains(chunk)) {
      put(chunk, content);
    }
    return chunk;
  }
}
