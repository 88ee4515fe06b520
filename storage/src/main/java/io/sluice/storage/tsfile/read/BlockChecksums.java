package io.sluice.storage.tsfile.read;

import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CRC32C of each block of a large TsFile, so that a reader verifies only what it reads. They
 * are cached in a file beside the TsFile, which is never synced and is ignored unless it is intact
 * and names the TsFile's length and checksum. See {@code docs/formats/block-checksums.md}.
 * Immutable.
 */
public final class BlockChecksums {
  private static final Logger LOG = LoggerFactory.getLogger(BlockChecksums.class);

  /** Follows the name of the TsFile. */
  private static final String SUFFIX = ".crc";

  /** Smaller files are verified as a whole. */
  private static final long FILE_BYTES_MIN = 1 << 20;

  /** A block is a multiple of this. */
  private static final long UNIT_BYTES = 16 << 10;

  /** Bounds the heap of an open file. */
  private static final long BLOCKS_MAX = 4_096;

  private static final int VERSION = 1;
  private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;

  private final long blockBytes;
  private final int count;

  /** The content of the checksum file. */
  private final ByteBuffer bytes;

  private BlockChecksums(FileKey file) {
    blockBytes = UNIT_BYTES * (1 + (file.lengthBytes() - 1) / (UNIT_BYTES * BLOCKS_MAX));
    count = (int) (1 + (file.lengthBytes() - 1) / blockBytes);
    bytes = ByteBuffer.allocate(HEADER_BYTES + (count + 1) * Integer.BYTES);
    bytes.putInt(VERSION).putLong(file.lengthBytes()).putInt(file.crc32c());
  }

  /** Returns where the checksums of a TsFile are stored. */
  public static Path pathOf(Path tsFile) {
    return tsFile.resolveSibling(tsFile.getFileName() + SUFFIX);
  }

  /** Gives a hard link to a TsFile the checksums of that file, if it has any. */
  public static void share(Path link, Path tsFile) throws IOException {
    try {
      Files.createLink(pathOf(link), pathOf(tsFile));
    } catch (NoSuchFileException none) {
      LOG.trace("{} has no block checksums", tsFile);
    }
  }

  /** Stores the checksums of a new file of a region, if it is large. A failure is only logged. */
  public static void create(FileKey key) {
    if (key.lengthBytes() >= FILE_BYTES_MIN) {
      try (OpenTsFile file = OpenTsFile.open(key.path())) {
        checkAndStore(file, key, bytes -> {});
      } catch (IOException e) {
        LOG.warn("Cannot compute the block checksums of {}", key.path(), e);
      }
    }
  }

  /** Knows the content of a file without reading it. */
  public interface Source {
    /** Returns the CRC32C of a range of bytes. */
    int checksumOf(long offset, int length);
  }

  /** Stores the checksums of a large sparse file, without reading its holes. */
  public static void create(FileKey key, Source source) {
    var checksums = new BlockChecksums(key);
    for (long offset = 0; offset < key.lengthBytes(); offset += checksums.blockBytes) {
      int length = (int) Math.min(checksums.blockBytes, key.lengthBytes() - offset);
      checksums.bytes.putInt(source.checksumOf(offset, length));
    }
    checksums.bytes.putInt(checksums.ownChecksum());
    checksums.store(key.path());
  }

  /**
   * Verifies a whole file. If it is large, stores its checksums unless they are already there.
   *
   * @throws CorruptFileException if it does not match the key
   */
  static void checkAndStore(OpenTsFile file, FileKey key, FileKey.Pace pace) throws IOException {
    if (key.lengthBytes() < FILE_BYTES_MIN) {
      file.check(key, pace, content -> {});
      return;
    }
    BlockChecksums computed = new BlockChecksums(key);
    Builder builder = computed.new Builder();
    file.check(key, pace, builder::add);
    builder.finish();
    if (read(key).filter(stored -> stored.hasContentOf(computed)).isEmpty()) {
      computed.store(key.path());
    }
  }

  /** Returns the stored checksums of a file, if it has valid ones. */
  static Optional<BlockChecksums> read(FileKey key) {
    if (key.lengthBytes() < FILE_BYTES_MIN) {
      return Optional.empty();
    }
    BlockChecksums stored = new BlockChecksums(key);
    byte[] content = stored.bytes.array();
    try (InputStream in = Files.newInputStream(pathOf(key.path()))) {
      int rest = content.length - HEADER_BYTES;
      boolean valid =
          Arrays.equals(in.readNBytes(HEADER_BYTES), Arrays.copyOf(content, HEADER_BYTES))
              && in.readNBytes(content, HEADER_BYTES, rest) == rest
              && stored.bytes.getInt(content.length - Integer.BYTES) == stored.ownChecksum();
      return valid ? Optional.of(stored) : Optional.empty();
    } catch (IOException e) {
      LOG.debug("{} has no readable block checksums", key.path(), e);
      return Optional.empty();
    }
  }

  long blockBytes() {
    return blockBytes;
  }

  int count() {
    return count;
  }

  int of(int block) {
    return bytes.getInt(HEADER_BYTES + block * Integer.BYTES);
  }

  private boolean hasContentOf(BlockChecksums other) {
    return Arrays.equals(bytes.array(), other.bytes.array());
  }

  private int ownChecksum() {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), 0, bytes.capacity() - Integer.BYTES);
    return (int) crc.getValue();
  }

  /** A merge may remove the TsFile at any time. It deletes the checksums after the TsFile. */
  private void store(Path tsFile) {
    try {
      if (Files.exists(tsFile)) {
        Files.write(pathOf(tsFile), bytes.array());
      }
      if (!Files.exists(tsFile)) {
        Files.deleteIfExists(pathOf(tsFile));
      }
    } catch (IOException e) {
      LOG.warn(
          "Cannot store the block checksums of {}: {}. The next scrub tries again.",
          tsFile,
          FileTrouble.textOf(e));
    }
  }

  /** Fills in the checksums from the bytes of the TsFile, in their order. */
  private final class Builder {
    private final CRC32C crc = new CRC32C();
    private long filledBytes;

    void add(ByteBuffer content) {
      while (content.hasRemaining()) {
        int length = (int) Math.min(content.remaining(), blockBytes - filledBytes);
        crc.update(content.slice(content.position(), length));
        content.position(content.position() + length);
        filledBytes += length;
        if (filledBytes == blockBytes) {
          endBlock();
        }
      }
    }

    void finish() {
      if (filledBytes > 0) {
        endBlock();
      }
      bytes.putInt(ownChecksum());
    }

    private void endBlock() {
      bytes.putInt((int) crc.getValue());
      crc.reset();
      filledBytes = 0;
    }
  }
}
