package io.sluice.storage.region.manifest;

import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Reads a manifest from its beginning. Records count only with the Advanced that closes their
 * group; a group cut short by the end of the file was never acknowledged and is not read.
 * Everything else that does not fit stops with {@link CorruptManifestException}.
 */
final class ManifestReader {
  /** Longest possible record. */
  static final int RECORD_BYTES_MAX = 512 << 20;

  private static final int BLOCK_BYTES = 64 << 10;

  private final Path file;
  private final FileChannel channel;
  private final long length;
  private long offset;
  private ByteBuffer block = ByteBuffer.allocate(0);
  private long blockOffset;

  /**
   * @param syncedBytes the length up to which later groups prove that the file is durable
   * @param goodBytes length up to the end of the last whole group; the rest is to be cut off
   * @param fileBytes the whole file
   * @param settled whether all but a last group that changes nothing is known to be durable
   */
  record Contents(
      ManifestIdentity identity,
      RegionImage image,
      long baseBytes,
      long syncedBytes,
      long goodBytes,
      long fileBytes,
      boolean settled) {}

  private ManifestReader(Path file, FileChannel channel) throws IOException {
    this.file = file;
    this.channel = channel;
    this.length = channel.size();
  }

  static Contents read(Path file, Path files) throws IOException {
    return read(file, files, change -> {});
  }

  /** Also passes each change to {@code observer}, including those of an incomplete last group. */
  static Contents read(Path file, Path files, Consumer<Change> observer) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return new ManifestReader(file, channel).read(files, observer);
    }
  }

  private Contents read(Path files, Consumer<Change> observer) throws IOException {
    readFileHeader();
    ByteBuffer first = nextRecord();
    if (first == null) {
      throw corrupt(offset, "it ends before its first record", null);
    }
    ManifestIdentity identity =
        parsed(ManifestFrames.FILE_HEADER_BYTES, first, in -> ManifestRecords.readIdentity(in));
    RegionImage image = RegionImage.EMPTY;
    GroupReplay group = new GroupReplay(image);
    ListedFiles listed = new ListedFiles();
    long baseBytes = 0;
    long syncedBytes = offset;
    long goodBytes = offset;
    boolean settled = true;
    boolean afterMarker = false;
    while (true) {
      long start = offset;
      ByteBuffer record = baseBytes == 0 ? nextRecord() : nextAppended(goodBytes);
      if (record == null) {
        break;
      }
      Change change = parsed(start, record, in -> ManifestRecords.read(in, files));
      observer.accept(change);
      if (!listed.take(change)) {
        group.add(change, offset - start);
      }
      if (change instanceof Change.Advanced) {
        // A group proves that the one before it is durable, unless that is an unsynced marker.
        boolean marker = start == goodBytes && change.equals(Change.Advanced.to(image));
        if (baseBytes == 0) {
          syncedBytes = offset;
        } else {
          syncedBytes = afterMarker ? syncedBytes : goodBytes;
          settled = marker && !afterMarker;
          afterMarker = marker;
        }
        image = replayed(group, start);
        listed.commit();
        goodBytes = offset;
        baseBytes = baseBytes == 0 ? goodBytes : baseBytes;
      }
    }
    if (baseBytes == 0) {
      throw corrupt(goodBytes, "it ends within its base", null);
    }
    image = image.withFiles(listed.toList());
    return new Contents(identity, image, baseBytes, syncedBytes, goodBytes, length, settled);
  }

  private RegionImage replayed(GroupReplay group, long start) throws CorruptManifestException {
    try {
      return group.finish();
    } catch (RuntimeException e) {
      throw corrupt(start, "its records contradict each other", e);
    }
  }

  private void readFileHeader() throws IOException {
    ByteBuffer header = readFully(ManifestFrames.FILE_HEADER_BYTES);
    if (header == null || header.getLong() != ManifestFrames.MAGIC) {
      throw corrupt(0, "it is not a manifest", null);
    }
    int version = header.getInt();
    if (version != ManifestFrames.VERSION) {
      throw corrupt(
          0,
          "it is of version " + version + ", this program reads " + ManifestFrames.VERSION,
          null);
    }
  }

  /**
   * As {@link #nextRecord}, behind the base.
   *
   * @param groupsEnd where the last whole group ends
   */
  private ByteBuffer nextAppended(long groupsEnd) throws IOException {
    try {
      return nextRecord();
    } catch (CorruptManifestException e) {
      if (length - groupsEnd > RECORD_BYTES_MAX) {
        throw e;
      }
      offset = groupsEnd;
      if (InterruptedAppend.is(readFully((int) (length - groupsEnd)), groupsEnd)) {
        return null;
      }
      throw e;
    }
  }

  /** The next record's content, null when the file ends before its end. */
  private ByteBuffer nextRecord() throws IOException {
    long start = offset;
    ByteBuffer header = readFully(ManifestFrames.RECORD_HEADER_BYTES);
    if (header == null) {
      return null;
    }
    int contentBytes = header.getInt(0);
    CRC32C headerCrc = new CRC32C();
    headerCrc.update(header.slice(0, 8));
    if ((int) headerCrc.getValue() != header.getInt(8)) {
      throw corrupt(start, "a record's header does not match its checksum", null);
    }
    if (contentBytes <= 0 || contentBytes > RECORD_BYTES_MAX) {
      throw corrupt(start, "a record of " + contentBytes + " bytes", null);
    }
    ByteBuffer content = readFully(contentBytes);
    if (content == null) {
      return null;
    }
    CRC32C crc = new CRC32C();
    crc.update(content.duplicate());
    if ((int) crc.getValue() != header.getInt(4)) {
      throw corrupt(start, "a record does not match its checksum", null);
    }
    content.limit(contentBytes - 1);
    return content;
  }

  /** Null when the file ends before. */
  private ByteBuffer readFully(int bytes) throws IOException {
    if (offset + bytes > length) {
      return null;
    }
    if (offset < blockOffset || offset + bytes > blockOffset + block.limit()) {
      readBlock(bytes);
    }
    ByteBuffer part = block.slice((int) (offset - blockOffset), bytes);
    offset += bytes;
    return part;
  }

  /** Reads ahead from the offset into a new buffer, so that earlier slices stay valid. */
  private void readBlock(int bytesMin) throws IOException {
    block = ByteBuffer.allocate((int) Math.min(length - offset, Math.max(bytesMin, BLOCK_BYTES)));
    blockOffset = offset;
    while (block.position() < bytesMin) {
      if (channel.read(block, offset + block.position()) < 0) {
        throw new IOException(file + " became shorter while it was read");
      }
    }
    block.flip();
  }

  private interface Parser<T> {
    T parse(ByteBuffer in) throws IOException;
  }

  private <T> T parsed(long start, ByteBuffer content, Parser<T> parser)
      throws CorruptManifestException {
    try {
      T value = parser.parse(content);
      if (content.hasRemaining()) {
        throw corrupt(start, content.remaining() + " bytes too many in a record", null);
      }
      return value;
    } catch (CorruptManifestException e) {
      throw e;
    } catch (BufferUnderflowException | IllegalArgumentException | IOException e) {
      throw corrupt(start, "a record cannot be read", e);
    }
  }

  private CorruptManifestException corrupt(long at, String what, Exception cause) {
    return new CorruptManifestException(file, at, what, cause);
  }
}
