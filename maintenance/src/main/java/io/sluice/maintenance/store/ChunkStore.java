package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Stores each distinct chunk of files once. Several threads may read, unless one is adding. */
public abstract class ChunkStore implements ChunkSource {
  /** Returns whether a new backup can refer to a chunk without storing it again. */
  protected abstract boolean contains(Chunk chunk) throws IOException;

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

  /** Returns how much this instance has written for the copy of a node. */
  public abstract long writtenBytes(NodeBackup node);

  /** Stores the rest of a stream, up to {@code lengthBytesMax}, in chunks of the given size. */
  public final StoredFile add(InputStream content, long lengthBytesMax, int chunkBytes)
      throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    CRC32C crc = new CRC32C();
    for (long left = lengthBytesMax; left > 0; left -= chunkBytes) {
      byte[] bytes = content.readNBytes((int) Math.min(left, chunkBytes));
      if (bytes.length == 0) {
        break;
      }
      crc.update(bytes);
      Chunk chunk = Chunk.ofContent(bytes);
      if (!contains(chunk)) {
        put(chunk, bytes);
      }
      chunks.add(chunk);
    }
    return new StoredFile((int) crc.getValue(), List.copyOf(chunks));
  }
}
