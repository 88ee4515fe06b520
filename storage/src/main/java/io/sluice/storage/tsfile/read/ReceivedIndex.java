package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Checks the index of a received TsFile before the TsFile library reads it. The library allocates
 * whatever lengths it finds there, and a checksum proves only what the sender has written.
 */
public final class ReceivedIndex {
  /** The entry of a series in the list of a file's contents. */
  private static final int SERIES_BYTES = 80;

  private ReceivedIndex() {}

  /**
   * Reads the whole index.
   *
   * @throws CorruptFileException if it is malformed
   * @throws IOException if it needs more memory than this node can spare
   */
  public static void check(Path path) throws IOException {
    long bytesMax = Runtime.getRuntime().maxMemory() / 3;
    try (OpenTsFile file = OpenTsFile.open(path)) {
      IndexWalk walk = IndexWalk.start(file, bytesMax / 2);
      checkRestOfRoot(file, walk.restOfRoot());
      long bytes = 0;
      for (IndexWalk.Device device = walk.next(); device != null; device = walk.next()) {
        bytes += device.path().length();
        for (IndexWalk.Series series : device.series()) {
          bytes += SERIES_BYTES + String.valueOf(series.measurement()).length();
        }
        if (bytes > bytesMax) {
          throw new IOException(
              "its series need more than a third of the heap. Raise SLUICE_HEAP.");
        }
      }
    }
  }

  /** After the nodes come the schemas of tables, an offset, a Bloom filter and properties. */
  private static void checkRestOfRoot(OpenTsFile file, ByteBuffer root)
      throws CorruptFileException {
    try {
      for (int left = ReadWriteForEncodingUtils.readUnsignedVarInt(root); left > 0; left--) {
        skipTable(root);
      }
      root.getLong();
      if (root.hasRemaining()
          && IndexFields.take(root, ReadWriteForEncodingUtils.readUnsignedVarInt(root))
              .hasRemaining()) {
        ReadWriteForEncodingUtils.readUnsignedVarInt(root);
        ReadWriteForEncodingUtils.readUnsignedVarInt(root);
      }
      for (int left = root.hasRemaining() ? ReadWriteForEncodingUtils.readVarInt(root) : 0;
          left > 0;
          left--) {
        IndexFields.name(root);
        IndexFields.name(root);
      }
    } catch (RuntimeException e) {
      throw new CorruptFileException(file.path(), "the root of its index cannot be read", e);
    }
  }

  private static void skipTable(ByteBuffer root) {
    IndexFields.name(root);
    for (int left = ReadWriteForEncodingUtils.readUnsignedVarInt(root); left > 0; left--) {
      IndexFields.take(root, root.getInt());
      IndexFields.take(root, 3); // type, encoding and compression
      for (long texts = 2L * root.getInt(); texts > 0; texts--) {
        IndexFields.take(root, root.getInt());
      }
      root.getInt(); // category
    }
  }
}
