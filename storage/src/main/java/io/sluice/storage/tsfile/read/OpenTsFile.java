package io.sluice.storage.tsfile.read;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.tsfile.Definitions;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.tsfile.common.conf.TSFileConfig;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.MetadataIndexNode;
import org.apache.tsfile.file.metadata.TimeseriesMetadata;
import org.apache.tsfile.file.metadata.enums.MetadataIndexNodeType;
import org.apache.tsfile.read.TsFileDeviceIterator;

/**
 * A TsFile that is open for reading: its index by the library, its chunks as bytes. Exceptions of
 * the library for malformed bytes are turned into {@link CorruptFileException}. Thread-safe.
 */
public final class OpenTsFile implements FileBytes, AutoCloseable {
  /** Magic and version at the head, index size and magic at the tail. */
  private static final int SMALLEST_BYTES = 6 + 1 + 4 + 6;

  /** The top of the index and a Bloom filter, which has less than a byte for each series. */
  private static final int INDEX_ROOT_BYTES_MAX = 64 << 20;

  /** The version follows the magic. */
  private static final int VERSION_OFFSET = 6;

  private static final ByteBuffer MAGIC =
      ByteBuffer.wrap(TSFileConfig.MAGIC_STRING.getBytes(StandardCharsets.US_ASCII));

  private final Path path;
  private final FileChannel channel;
  private final long lengthBytes;
  private final Filler filler;
  private IndexReader index;
  private Definitions definitions;

  /** Null unless reads are verified block by block. */
  private volatile BlockVerifier blocks;

  /** Writes the bytes of a file when they are first needed. */
  @FunctionalInterface
  public interface Filler {
    /** Returns when the file has those of the given bytes that lie within its length. */
    void fill(long offset, int length) throws IOException;
  }

  private OpenTsFile(Path path, FileChannel channel, Filler filler) throws IOException {
    this.filler = filler;
    this.path = path;
    this.channel = channel;
    this.lengthBytes = channel.size();
  }

  public static OpenTsFile open(Path path) throws IOException {
    return open(path, (offset, length) -> {});
  }

  /**
   * Creates a file of a region whose bytes are elsewhere, and opens it. Its unread parts take no
   * space.
   */
  public static OpenTsFile onDemand(Path path, long lengthBytes, Filler filler) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(lengthBytes);
      file.writeBytes(TSFileConfig.MAGIC_STRING);
      file.write(TSFileConfig.VERSION_NUMBER);
    }
    return open(path, filler);
  }

  private static OpenTsFile open(Path path, Filler filler) throws IOException {
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
    try {
      return new OpenTsFile(path, channel, filler);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  @Override
  public Path path() {
    return path;
  }

  long lengthBytes() {
    return lengthBytes;
  }

  /** Index entries of a device's series with their chunks; empty when it is not in the file. */
  List<TimeseriesMetadata> series(IDeviceID device) throws IOException {
    return indexed(
        reader -> reader.mayHold(device) ? reader.getDeviceTimeseriesMetadata(device) : List.of());
  }

  /** Returns a limit for the bytes that {@link #series} reads. */
  long seriesBytes(IDeviceID device) throws IOException {
    return indexed(reader -> reader.entryBytes(device));
  }

  /** Returns the definitions that the chunks do not show. Only a compact file has any. */
  public synchronized Definitions definitions() throws IOException {
    if (definitions == null) {
      Map<String, byte[]> properties =
          indexed(reader -> reader.readFileMetadata().getTsFileProperties());
      byte[] property = properties == null ? null : properties.get(Definitions.PROPERTY);
      definitions =
          parseDefinitions(
              property == null ? null : new String(property, TSFileConfig.STRING_CHARSET));
    }
    return definitions;
  }

  /** Parses the value of the property, which is null if the file lacks it. */
  Definitions parseDefinitions(String property) throws IOException {
    try {
      return property == null
          ? new Definitions()
          : Definitions.decode(property, Runtime.getRuntime().maxMemory() / 4);
    } catch (IllegalArgumentException e) {
      throw new CorruptFileException(path, "the definitions of its series cannot be read", e);
    }
  }

  /** Returns the devices of the file if the root of its index names them all. */
  Optional<List<IDeviceID>> devicesInRoot() throws IOException {
    return indexed(
        reader -> {
          List<IDeviceID> devices = new ArrayList<>();
          for (MetadataIndexNode root :
              reader.readFileMetadata().getTableMetadataIndexNodeMap().values()) {
            if (root.getNodeType() != MetadataIndexNodeType.LEAF_DEVICE) {
              return Optional.empty();
            }
            root.getChildren().forEach(child -> devices.add((IDeviceID) child.getCompareKey()));
          }
          return Optional.of(devices);
        });
  }

  /** Every device of the file, in the file's order. */
  public List<IDeviceID> devices() throws IOException {
    return indexed(
        reader -> {
          List<IDeviceID> devices = new ArrayList<>();
          TsFileDeviceIterator all = reader.getAllDevicesIteratorWithIsAligned();
          while (all.hasNext()) {
            devices.add(all.next().left);
          }
          return devices;
        });
  }

  /**
   * Bytes {@code [offset, offset + length)}.
   *
   * @throws CorruptFileException when they are not all inside the file
   */
  @Override
  public ByteBuffer read(long offset, int length) throws IOException {
    if (offset < 0 || length < 0 || offset > lengthBytes - length) {
      throw new CorruptFileException(
          path, length + " bytes at offset " + offset + " of " + lengthBytes);
    }
    ByteBuffer bytes = ByteBuffer.allocate(length);
    read(offset, bytes);
    return bytes.flip();
  }

  /**
   * Fills {@code target}, whose position must be 0, with the bytes that begin at {@code offset}.
   *
   * @throws CorruptFileException if the file ends before that
   */
  public void read(long offset, ByteBuffer target) throws IOException {
    verify(offset, target.remaining());
    readUnverified(offset, target);
  }

  private void readUnverified(long offset, ByteBuffer target) throws IOException {
    while (target.hasRemaining()) {
      if (channel.read(target, offset + target.position()) < 0) {
        throw new CorruptFileException(
            path, "it ends inside " + target.limit() + " bytes at " + offset);
      }
    }
  }

  /**
   * Ensures that all later reads get verified bytes: block by block if the file has checksums for
   * them, and otherwise by verifying the whole file now.
   *
   * @return whether the whole file has been verified
   * @throws CorruptFileException if it is not the file that the key describes
   */
  public boolean verifyReads(FileKey key) throws IOException {
    Optional<BlockChecksums> checksums = BlockChecksums.read(key);
    if (checksums.isPresent()) {
      checkLength(key);
      blocks = new BlockVerifier(path, channel, lengthBytes, checksums.get());
    } else {
      check(key);
    }
    return checksums.isEmpty();
  }

  /** Must precede each read from the channel whose bytes are interpreted. */
  void verify(long offset, int length) throws IOException {
    filler.fill(offset, length);
    BlockVerifier verifier = blocks;
    if (verifier != null) {
      verifier.verify(offset, length);
    }
  }

  private void checkLength(FileKey key) throws CorruptFileException {
    if (lengthBytes != key.lengthBytes()) {
      throw new CorruptFileException(
          path, "it has " + lengthBytes + " bytes, not " + key.lengthBytes());
    }
  }

  /**
   * Reads all bytes and compares them with length and checksum.
   *
   * @throws CorruptFileException when it is not the file the key says
   */
  public void check(FileKey key) throws IOException {
    check(key, bytes -> {}, content -> {});
  }

  /**
   * Like {@link #check(FileKey)}, with a limited speed.
   *
   * @param pace called after each read; may sleep
   * @param content receives all bytes in their order
   */
  void check(FileKey key, FileKey.Pace pace, Consumer<ByteBuffer> content) throws IOException {
    checkLength(key);
    CRC32C crc = new CRC32C();
    ByteBuffer bytes = DurableFiles.readBuffer(lengthBytes);
    long at = 0;
    while (at < lengthBytes) {
      bytes.clear();
      int read = channel.read(bytes, at);
      if (read < 0) {
        throw new CorruptFileException(path, "it ends at " + at + ", not at " + lengthBytes);
      }
      at += read;
      crc.update(bytes.flip());
      content.accept(bytes.rewind());
      pace.read(read);
    }
    if ((int) crc.getValue() != key.crc32c()) {
      throw new CorruptFileException(path, "its checksum is not that of its bytes");
    }
  }

  /** Returns whether the file ends as a TsFile does, which it does not while it is written. */
  public boolean isSealed() throws IOException {
    int magicBytes = MAGIC.remaining();
    return lengthBytes >= SMALLEST_BYTES
        && read(lengthBytes - magicBytes, magicBytes).equals(MAGIC);
  }

  byte version() throws IOException {
    return head().get(VERSION_OFFSET);
  }

  /**
   * These bytes are constant, so they need no checksum. Other damage in the first block must not
   * hide the whole file.
   */
  private ByteBuffer head() throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(VERSION_OFFSET + 1);
    readUnverified(0, bytes);
    return bytes.flip();
  }

  /**
   * Returns where the root of the index starts.
   *
   * @throws CorruptFileException if this is no complete TsFile of version 3 or 4
   */
  long indexRootOffset() throws IOException {
    if (lengthBytes < SMALLEST_BYTES) {
      throw new CorruptFileException(path, "it has only " + lengthBytes + " bytes");
    }
    int magicBytes = MAGIC.remaining();
    long tailOffset = lengthBytes - magicBytes;
    if (!head().limit(magicBytes).equals(MAGIC) || !isSealed()) {
      throw new CorruptFileException(path, "it does not begin and end as a TsFile does");
    }
    byte version = version();
    if (version != TSFileConfig.VERSION_NUMBER_V3 && version != TSFileConfig.VERSION_NUMBER) {
      throw new CorruptFileException(path, "it has format version " + version + ", not 3 or 4");
    }
    int rootBytes = read(tailOffset - Integer.BYTES, Integer.BYTES).getInt();
    long rootOffset = tailOffset - Integer.BYTES - rootBytes;
    if (rootBytes < 0 || rootBytes > INDEX_ROOT_BYTES_MAX || rootOffset < 0) {
      throw new CorruptFileException(path, "an index root of " + rootBytes + " bytes");
    }
    return rootOffset;
  }

  /**
   * Opens the library's reader. It cannot find every device of a version 3 file by name, so only
   * {@link IndexWalk} reads those.
   */
  private IndexReader reader() throws IOException {
    long rootOffset = indexRootOffset();
    if (version() != TSFileConfig.VERSION_NUMBER) {
      throw new CorruptFileException(path, "it has format version 3, which only LOAD can read");
    }
    int rootBytes = (int) (lengthBytes - MAGIC.remaining() - Integer.BYTES - rootOffset);
    return new IndexReader(new ChannelInput(this, channel), rootOffset, rootBytes);
  }

  private interface IndexRead<T> {
    T from(IndexReader reader) throws IOException;
  }

  private synchronized <T> T indexed(IndexRead<T> read) throws IOException {
    try {
      if (index == null) {
        index = reader();
      }
      return read.from(index);
    } catch (ClosedChannelException | CorruptFileException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw new CorruptFileException(path, "its index cannot be read", e);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (index != null) {
      index.close();
    }
    channel.close();
  }
}
