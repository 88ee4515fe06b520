package io.sluice.storage.tsfile.read;

import java.nio.ByteBuffer;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/** Parses the root of a version 4 index after its nodes, without trusting the lengths in it. */
final class RootTail {
  private RootTail() {}

  /** Skips the schemas of tables, an offset and a Bloom filter, and returns a property or null. */
  static String property(OpenTsFile file, ByteBuffer root, String key) throws CorruptFileException {
    String found = null;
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
        boolean wanted = key.equals(IndexFields.name(root));
        String value = IndexFields.name(root);
        found = wanted ? value : found;
      }
      return found;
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
