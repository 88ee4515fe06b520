package io.sluice.maintenance.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * The content of a file in a backup.
 *
 * @param crc32c of the whole file, for comparison with a manifest
 */
public record StoredFile(int crc32c, List<Chunk> chunks) {
  /**
   * A part of a file. An index has millions of them, so the SHA-256 of the content is held as four
   * numbers, the most significant one first.
   */
  public record Chunk(long hash0, long hash1, long hash2, long hash3, int lengthBytes) {
    static Chunk ofContent(byte[] bytes) {
      try {
        return of(MessageDigest.getInstance("SHA-256").digest(bytes), bytes.length);
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("Every Java platform has SHA-256", e);
      }
    }

    static Chunk of(byte[] hash, int lengthBytes) {
      ByteBuffer in = ByteBuffer.wrap(hash);
      return new Chunk(in.getLong(), in.getLong(), in.getLong(), in.getLong(), lengthBytes);
    }

    /** Returns whether these bytes are the content. */
    public boolean matches(byte[] bytes) {
      return bytes.length == lengthBytes && ofContent(bytes).equals(this);
    }

    /** Returns the hash in hexadecimal. */
    public String hash() {
      HexFormat hex = HexFormat.of();
      return hex.toHexDigits(hash0)
          + hex.toHexDigits(hash1)
          + hex.toHexDigits(hash2)
          + hex.toHexDigits(hash3);
    }
  }

  /** Returns the length of the file. */
  public long lengthBytes() {
    return chunks.stream().mapToLong(Chunk::lengthBytes).sum();
  }
}
