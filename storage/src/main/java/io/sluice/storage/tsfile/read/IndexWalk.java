package io.sluice.storage.tsfile.read;

import io.sluice.storage.tsfile.Definitions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.common.conf.TSFileConfig;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.MetadataIndexNodeType;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;
import org.apache.tsfile.utils.ReadWriteIOUtils;

/**
 * Enumerates all chunks of a TsFile that another program wrote, one device at a time.
 *
 * <p>The walk visits every node of the index tree and never searches it by name. A search is
 * unreliable because version 3 sorts devices as strings, while the TsFile library compares them
 * segment by segment. The walk ends normally only if the index lists every chunk of the file's data
 * section. Not thread-safe.
 */
public final class IndexWalk {
  /** Set in the first byte of a series' entry if each of its chunks has its own statistics. */
  private static final int SEVERAL_CHUNKS_BITS = 0x3F;

  /** The length of the root, and the magic string. */
  private static final int TAIL_BYTES = Integer.BYTES + 6;

  private static final Comparator<ChunkFacts> BY_OFFSET =
      Comparator.comparingLong(ChunkFacts::offset);

  /** The last child of a node may extend over later nodes, which are then read again. */
  private static final int READS_MAX = 16;

  private final OpenTsFile file;
  private final byte version;
  private final long readBytesMax;
  private final ChunkInventory inventory;
  private final Deque<Child> pending = new ArrayDeque<>();
  private ByteBuffer restOfRoot;

  /** Nodes that point to the same bytes could otherwise make the walk exponential. */
  private long readBytes;

  /**
   * A series of a device.
   *
   * @param measurement spelled as in the file
   * @param chunks those that hold points, in the order in which they were written; their time
   *     ranges may overlap
   */
  public record Series(String measurement, List<ChunkFacts> chunks) {}

  /**
   * A device of the file.
   *
   * @param path spelled as in the file
   * @param times the time chunks in the order in which they were written; empty unless the device
   *     is aligned
   */
  public record Device(String path, List<ChunkFacts> times, List<Series> series) {
    /**
     * Returns the time chunk of a value chunk: the last one before it that spans its points. That
     * is not always the nearest one, because IoTDB 2 compacts ten columns at a time and writes all
     * time chunks with the first ten.
     */
    public Optional<ChunkFacts> timesOf(ChunkFacts values) {
      for (int i = times.size() - 1; i >= 0; i--) {
        ChunkFacts rows = times.get(i);
        if (rows.offset() < values.offset() && rows.times().contains(values.times())) {
          return Optional.of(rows);
        }
      }
      return Optional.empty();
    }
  }

  /** An entry of an index node, which points to the bytes {@code [offset, end)}. */
  private record Child(MetadataIndexNodeType parentType, String name, long offset, long end) {}

  private IndexWalk(OpenTsFile file, long readBytesMax) throws IOException {
    this.file = file;
    this.version = file.version();
    this.readBytesMax = readBytesMax;
    this.inventory = ChunkInventory.scan(file);
  }

  /**
   * Scans the file's chunk headers and reads the root of its index.
   *
   * @param readBytesMax the largest part of the index to hold in memory
   * @throws IOException if the file is no complete TsFile of version 3 or 4
   */
  public static IndexWalk start(OpenTsFile file, long readBytesMax) throws IOException {
    long rootOffset = file.indexRootOffset();
    IndexWalk walk = new IndexWalk(file, readBytesMax);
    ByteBuffer root = walk.read(rootOffset, file.lengthBytes() - TAIL_BYTES);
    walk.restOfRoot = root;
    try {
      if (walk.version == TSFileConfig.VERSION_NUMBER_V3) {
        walk.pending.addAll(walk.children(root, true, rootOffset));
        return walk;
      }
      for (int tables = ReadWriteForEncodingUtils.readUnsignedVarInt(root); tables > 0; tables--) {
        IndexFields.name(root);
        walk.pending.addAll(walk.children(root, true, rootOffset));
      }
      return walk;
    } catch (RuntimeException e) {
      throw walk.unreadable(e);
    }
  }

  /** Checks the rest of the index's root, and returns the definitions of a compact file. */
  public Definitions definitions() throws IOException {
    return version == TSFileConfig.VERSION_NUMBER_V3
        ? new Definitions()
        : file.parseDefinitions(
            RootTail.property(file, restOfRoot.duplicate(), Definitions.PROPERTY));
  }

  /**
   * Returns the next device, or null after the last one.
   *
   * @throws CorruptFileException if the index is malformed or omits a chunk
   */
  public Device next() throws IOException {
    try {
      while (!pending.isEmpty()) {
        Child child = pending.remove();
        if (child.parentType() == MetadataIndexNodeType.LEAF_DEVICE) {
          List<ChunkFacts> times = new ArrayList<>();
          List<Series> series = new ArrayList<>();
          readSeries(child, times, series);
          return new Device(child.name(), times, series);
        }
        pending.addAll(children(read(child.offset(), child.end()), true, child.offset()));
      }
    } catch (RuntimeException e) {
      throw unreadable(e);
    }
    inventory.requireAllListed();
    return null;
  }

  private void readSeries(Child child, List<ChunkFacts> times, List<Series> series)
      throws IOException {
    ByteBuffer bytes = read(child.offset(), child.end());
    if (child.parentType() != MetadataIndexNodeType.LEAF_MEASUREMENT) {
      for (Child next : children(bytes, false, child.offset())) {
        readSeries(next, times, series);
      }
      return;
    }
    while (bytes.hasRemaining()) {
      boolean severalChunks = (bytes.get() & SEVERAL_CHUNKS_BITS) != 0;
      String measurement = IndexFields.name(bytes);
      TSDataType type = ReadWriteIOUtils.readDataType(bytes);
      List<ChunkFacts> chunks = chunks(bytes, type, severalChunks);
      if (type == TSDataType.VECTOR) {
        times.addAll(chunks);
      } else {
        series.add(new Series(measurement, chunks));
      }
    }
  }

  private List<ChunkFacts> chunks(ByteBuffer entry, TSDataType type, boolean severalChunks)
      throws IOException {
    int listBytes = ReadWriteForEncodingUtils.readUnsignedVarInt(entry);
    ChunkFacts whole = statistics(entry, type, 0);
    ByteBuffer list = IndexFields.take(entry, listBytes);
    List<ChunkFacts> chunks = new ArrayList<>();
    while (list.hasRemaining()) {
      long offset = list.getLong();
      inventory.markListed(offset);
      ChunkFacts chunk =
          severalChunks
              ? statistics(list, type, offset)
              : new ChunkFacts(offset, whole.firstTime(), whole.lastTime(), whole.points());
      if (chunk.points() == 0) {
        inventory.requireEmpty(offset);
      } else {
        chunks.add(chunk);
      }
    }
    chunks.sort(BY_OFFSET);
    return chunks;
  }

  private static ChunkFacts statistics(ByteBuffer bytes, TSDataType type, long offset) {
    int points = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
    ChunkFacts chunk = new ChunkFacts(offset, bytes.getLong(), bytes.getLong(), points);
    IndexFields.valueStatistics(bytes, type);
    return chunk;
  }

  /** Parses a node. Its children precede it in the file, which rules out cycles. */
  private List<Child> children(ByteBuffer node, boolean ofDevices, long nodeOffset) {
    List<String> names = new ArrayList<>();
    List<Long> offsets = new ArrayList<>();
    for (int left = ReadWriteForEncodingUtils.readUnsignedVarInt(node); left > 0; left--) {
      names.add(ofDevices ? IndexFields.device(node, version) : IndexFields.name(node));
      offsets.add(node.getLong());
    }
    offsets.add(node.getLong());
    MetadataIndexNodeType type = MetadataIndexNodeType.deserialize(node.get());
    List<Child> children = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (offsets.get(i) >= nodeOffset || offsets.get(i) >= offsets.get(i + 1)) {
        throw new IllegalStateException("the node at offset " + nodeOffset + " is malformed");
      }
      children.add(new Child(type, names.get(i), offsets.get(i), offsets.get(i + 1)));
    }
    return children;
  }

  private ByteBuffer read(long offset, long end) throws IOException {
    readBytes += end - offset;
    if (offset < 0 || end > file.lengthBytes() || readBytes > READS_MAX * file.lengthBytes()) {
      throw new CorruptFileException(file.path(), "its index overlaps itself or exceeds the file");
    }
    if (end - offset > Math.min(readBytesMax, Integer.MAX_VALUE)) {
      throw new IOException(
          "a part of its index has %s bytes, but at most %s fit in memory. Raise SLUICE_HEAP."
              .formatted(end - offset, readBytesMax));
    }

    return file.read(offset, (int) (end - offset));
  }

  private CorruptFileException unreadable(RuntimeException cause) {
    return new CorruptFileException(file.path(), "its index cannot be read", cause);
  }
}
