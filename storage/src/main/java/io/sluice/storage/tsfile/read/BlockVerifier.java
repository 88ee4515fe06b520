package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Verifies each block of an open file before its first use. Thread-safe. */
final class BlockVerifier {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path path;
  private final FileChannel channel;
  private final long lengthBytes;
  private final BlockChecksums checksums;

  /** Not synchronized: a thread that misses an update verifies the block again. */
  private final boolean[] verified;

  BlockVerifier(Path path, FileChannel channel, long lengthBytes, BlockChecksums checksums) {
    this.path = path;
    this.channel = channel;
    this.lengthBytes = lengthBytes;
    this.checksums = checksums;
    this.verified = new boolean[checksums.count()];
  }

  /**
   * Verifies the blocks that hold the bytes {@code [offset, offset + length)}.
   *
   * @throws CorruptFileException if one of them does not match its checksum
   */
  void verify(long offset, int length) throws IOException {
    long blockBytes = checksums.blockBytes();
    long end = Math.min(offset + length, lengthBytes);
    for (long start = offset - offset % blockBytes; start < end; start += blockBytes) {
      int block = (int) (start / blockBytes);
      if (!verified[block]) {
        if (crc32c(start, Math.min(start + blockBytes, lengthBytes)) != checksums.of(block)) {
          throw new CorruptFileException(
              path, "the block at offset " + start + " does not match its checksum");
        }
        verified[block] = true;
      }
    }
  }

  private int crc32c(long start, long end) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, end - start));
    for (long at = start; at < end; at += bytes.limit()) {
      bytes.clear().limit((int) Math.min(bytes.capacity(), end - at));
      if (channel.read(bytes, at) < 0) {
        throw new CorruptFileException(path, "it ends at " + at + ", not at " + lengthBytes);
      }
      crc.update(bytes.flip());
    }
    return (int) crc.getValue();
  }
}
