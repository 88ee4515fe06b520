package io.sluice.storage.rollup;

import io.sluice.common.file.FileTrouble;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One rollup file. Only its footer is in memory, and it is open only during a read. Thread-safe.
 */
public final class Rollup {
  private static final Logger LOG = LoggerFactory.getLogger(Rollup.class);

  /** The most TsFiles that one rollup describes. */
  public static final int INPUTS_MAX = Long.SIZE;

  static final int VERSION = 3;

  /** Rollups of 0.6.0 are read until they have been rebuilt. */
  private static final int OUTDATED_VERSION = 2;

  /** The ID of the rollup, the length of its footer, and the version. */
  static final int TRAILER_BYTES = Long.BYTES + 2 * Integer.BYTES;

  private static final int FOOTER_BYTES_MAX = 4 << 20;

  private final Path path;
  private final long lengthBytes;
  private final long id;
  private final boolean outdated;
  private final long[] inputs;
  private final int largestSeriesBytes;
  private final List<SeriesKey> lastOfBlocks = new ArrayList<>();
  private final List<Section> blocks = new ArrayList<>();
  private final String firstDevice;
  private volatile boolean damaged;

  /** Reads the footer. Throws if it is damaged or has another version. */
  Rollup(Path path) throws IOException {
    this.path = path;
    ByteBuffer footer;
    try (var file = new RandomAccessFile(path.toFile(), "r")) {
      lengthBytes = file.length();
      byte[] bytes = new byte[TRAILER_BYTES];
      file.seek(lengthBytes - TRAILER_BYTES);
      file.readFully(bytes);
      ByteBuffer trailer = ByteBuffer.wrap(bytes);
      id = trailer.getLong();
      int length = trailer.getInt();
      int version = trailer.getInt();
      outdated = version == OUTDATED_VERSION;
      if ((version != VERSION && !outdated) || length < 0 || length > FOOTER_BYTES_MAX) {
        throw new IOException("it is not a complete rollup of version " + VERSION);
      }
      footer =
          new Section(lengthBytes - TRAILER_BYTES - Integer.BYTES - length, length).read(file, id);
    }
    inputs = new long[Varints.readInt(footer)];
    Arrays.setAll(inputs, input -> footer.getLong());
    largestSeriesBytes = Varints.readInt(footer);
    firstDevice = Varints.readText(footer).intern();
    while (footer.hasRemaining()) {
      lastOfBlocks.add(
          new SeriesKey(Varints.readText(footer).intern(), Varints.readText(footer).intern()));
      blocks.add(new Section(Varints.read(footer), Varints.readInt(footer)));
    }
  }

  /** Returns whether its segments have an earlier format, and so cannot be copied into a merge. */
  public boolean isOutdated() {
    return outdated;
  }

  /** Returns the number by which a rollup names a TsFile. */
  public static long fingerprint(SealedFile file) {
    return (file.end() * 0x9E3779B97F4A7C15L)
        ^ (file.lengthBytes() << Integer.SIZE)
        ^ Integer.toUnsignedLong(file.crc32c());
  }

  public Path path() {
    return path;
  }

  public long lengthBytes() {
    return lengthBytes;
  }

  public int inputCount() {
    return inputs.length;
  }

  long fingerprintOf(int input) {
    return inputs[input];
  }

  /** Returns the most bytes that a query reads for the segments of one series. */
  public int largestSeriesBytes() {
    return largestSeriesBytes;
  }

  /** Returns whether a read has failed. Such a rollup is ignored until it is replaced. */
  public boolean isDamaged() {
    return damaged;
  }

  int blockCount() {
    return blocks.size();
  }

  /** Returns the only block that can list a series, or -1. */
  int blockOf(SeriesKey series) {
    int found = Collections.binarySearch(lastOfBlocks, series);
    int block = found < 0 ? -found - 1 : found;
    return block == blocks.size() || series.device().compareTo(firstDevice) < 0 ? -1 : block;
  }

  List<DirectoryEntry> readBlock(int block) throws IOException {
    ByteBuffer section = read(blocks.get(block));
    byte[] compressed = new byte[section.remaining()];
    section.get(compressed);
    return DirectoryEntry.decode(compressed);
  }

  /** Returns the segment of each input, with null for those that have none. */
  byte[][] readSegments(DirectoryEntry entry) throws IOException {
    byte[][] segments = new byte[inputs.length][];
    if (entry.segments() != null) {
      ByteBuffer in = read(entry.segments());
      for (long rest = entry.inputs() ^ Varints.read(in); rest != 0; rest &= rest - 1) {
        segments[Long.numberOfTrailingZeros(rest)] = Varints.readBytes(in);
      }
    }
    return segments;
  }

  private ByteBuffer read(Section section) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "r")) {
      return section.read(file, id);
    } catch (IOException e) {
      if (!damaged && Files.exists(path)) {
        logUnreadable(path, e);
      }
      damaged = true;
      throw e;
    }
  }

  static void logUnreadable(Path path, IOException cause) {
    LOG.warn(
        "Cannot read the rollup {}: {}. Queries use the TsFiles until it is rebuilt.",
        path,
        FileTrouble.textOf(cause));
  }
}
