package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;
import org.apache.tsfile.file.MetaMarker;

/**
 * The chunks of a TsFile, found by scanning its data section without the index. Comparing the two
 * proves that a reader of the index has seen every chunk. Not thread-safe.
 */
final class ChunkInventory {
  /** The data section follows the magic string and the version. */
  private static final int DATA_OFFSET = 7;

  /** A marker and two indexes of IoTDB's write-ahead log. */
  private static final int OPERATION_RANGE_BYTES = 1 + 2 * Long.BYTES;

  private final OpenTsFile file;
  private final long[] offsets;
  private final BitSet listed = new BitSet();

  private ChunkInventory(OpenTsFile file, long[] offsets) {
    this.file = file;
    this.offsets = offsets;
  }

  static ChunkInventory scan(OpenTsFile file) throws IOException {
    LongStream.Builder offsets = LongStream.builder();
    byte version = file.version();
    long at = DATA_OFFSET;
    while (true) {
      switch (file.read(at, 1).get()) {
        case MetaMarker.SEPARATOR -> {
          return new ChunkInventory(file, offsets.build().toArray());
        }
        case MetaMarker.OPERATION_INDEX_RANGE -> at += OPERATION_RANGE_BYTES;
        case MetaMarker.CHUNK_GROUP_HEADER -> at = ChunkLayout.endOfGroupHeader(file, at, version);
        default -> {
          ChunkLayout chunk = ChunkLayout.readHeader(file, at);
          offsets.add(at);
          at = chunk.bodyOffset() + chunk.header().getDataSize();
        }
      }
    }
  }

  /**
   * Records that the index lists a chunk.
   *
   * @throws CorruptFileException if no chunk starts at the offset, or it was listed before
   */
  void markListed(long offset) throws CorruptFileException {
    int position = Arrays.binarySearch(offsets, offset);
    if (position < 0 || listed.get(position)) {
      throw new CorruptFileException(
          file.path(), "its index has a wrong entry for a chunk at offset " + offset);
    }
    listed.set(position);
  }

  /**
   * Checks that the index has listed every chunk that holds points.
   *
   * @throws CorruptFileException if one is missing
   */
  void requireAllListed() throws IOException {
    for (int i = listed.nextClearBit(0); i < offsets.length; i = listed.nextClearBit(i + 1)) {
      requireEmpty(offsets[i]);
    }
  }

  /**
   * Checks a chunk for which the index lists no points.
   *
   * @throws CorruptFileException if it holds some
   */
  void requireEmpty(long offset) throws IOException {
    ChunkLayout chunk = ChunkLayout.readHeader(file, offset);
    if (!hasOnlyEmptyPages(chunk)) {
      throw new CorruptFileException(
          file.path(),
          "its index does not list the points of measurement '%s' at offset %s"
              .formatted(chunk.header().getMeasurementID(), offset));
    }
  }

  /** An empty page is a single zero byte. */
  private boolean hasOnlyEmptyPages(ChunkLayout chunk) throws IOException {
    int length = chunk.header().getDataSize();
    return length <= ChunkLayout.PAGES_MAX
        && file.read(chunk.bodyOffset(), length).equals(ByteBuffer.allocate(length));
  }
}
