package io.sluice.maintenance.store;

import java.util.List;

/**
 * The content of a file in a backup.
 *
 * @param crc32c of the whole file, for comparison with a manifest
 */
public record StoredFile(int crc32c, List<Chunk> chunks) {
  /**
   * A part of a file.
   *
   * @param hash the SHA-256 of its content, in hexadecimal
   */
  public record Chunk(String hash, int lengthBytes) {}

  /** Returns the length of the file. */
  public long lengthBytes() {
    return chunks.stream().mapToLong(Chunk::lengthBytes).sum();
  }
}
