package io.sluice.maintenance.model;

import static java.nio.file.StandardOpenOption.WRITE;

import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.NewTsFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.tsfile.common.conf.TSFileConfig;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.statistics.Statistics;

/**
 * Writes TsFiles that have one chunk and the length of a full file, so that compaction leaves them
 * alone. A hole precedes the root of the index. The block checksums are correct, but the checksum
 * of the whole file omits the hole, so a scrub would report the file as corrupt.
 */
final class SparseFiles {
  private static final int LENGTH_BYTES = 72 << 20;

  /** The length of the root and the magic string end a TsFile. */
  private static final int TRAILER_BYTES = Integer.BYTES + TSFileConfig.MAGIC_STRING.length();

  /** An encoded chunk, which can be written any number of times. */
  record Chunk(ChunkHeader header, Statistics<?> statistics, ByteBuffer pages) {}

  private SparseFiles() {}

  static FileKey write(Path target, String device, Chunk chunk) throws IOException {
    int checksum;
    try (var file = new NewTsFile(target)) {
      file.writer().startChunkGroup(DeviceIds.of(device));
      file.copyChunk(
          chunk.header(),
          chunk.statistics(),
          (offset, into) -> into.put(chunk.pages().slice(offset, into.remaining())));
      file.writer().endChunkGroup();
      checksum = file.commitWithoutSync().crc32c();
    }
    byte[] head = Files.readAllBytes(target);
    int tailBytes = ByteBuffer.wrap(head).getInt(head.length - TRAILER_BYTES) + TRAILER_BYTES;
    ByteBuffer tail = ByteBuffer.wrap(head, head.length - tailBytes, tailBytes).slice();
    try (FileChannel channel = FileChannel.open(target, WRITE)) {
      channel.position(LENGTH_BYTES - tailBytes);
      for (ByteBuffer rest = tail.duplicate(); rest.hasRemaining(); ) {
        channel.write(rest);
      }
    }
    var key = new FileKey(target, LENGTH_BYTES, checksum);
    BlockChecksums.create(key, new Blocks(head, tail));
    return key;
  }

  /** Computes the checksum of an empty block only once. */
  private static final class Blocks implements BlockChecksums.Source {
    private final byte[] head;
    private final ByteBuffer tail;
    private int emptyChecksum;
    private int emptyBytes;

    Blocks(byte[] head, ByteBuffer tail) {
      this.head = head;
      this.tail = tail;
    }

    @Override
    public int checksumOf(long offset, int length) {
      if (offset < head.length) {
        return crc(Arrays.copyOfRange(head, (int) offset, (int) offset + length));
      }
      if (offset + length == LENGTH_BYTES) {
        return crc(
            ByteBuffer.allocate(length).put(length - tail.limit(), tail, 0, tail.limit()).array());
      }
      if (length != emptyBytes) {
        emptyBytes = length;
        emptyChecksum = crc(new byte[length]);
      }
      return emptyChecksum;
    }

    private static int crc(byte[] block) {
      var crc = new CRC32C();
      crc.update(block);
      return (int) crc.getValue();
    }
  }
}
