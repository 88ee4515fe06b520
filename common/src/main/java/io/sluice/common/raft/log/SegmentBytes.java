package io.sluice.common.raft.log;

import io.sluice.common.file.MissingBlocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * What a segment holds, in the layout of Ratis 3.3 ({@code SegmentedRaftLogFormat}): "RaftLog1";
 * for each entry its size as a varint, the entry in protobuf, which begins with term and index, and
 * the CRC32C of both, big-endian; then zeros up to the preallocated end.
 */
final class SegmentBytes {
  static final int HEADER_BYTES = 8;

  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

  private static final int CHECKSUM_BYTES = 4;
  private static final int SIZE_BYTES_MAX = 5;
  private static final long MALFORMED = -1;

  /** Tags of the first two fields of {@code LogEntryProto}. */
  private static final byte TERM = 0x08;

  private static final byte INDEX = 0x10;

  private final byte[] bytes;

  /** Where the zeros begin that reach to the end. */
  private final int written;

  /** A whole entry, its size and checksum included: from start to end (exclusive). */
  record Entry(int start, int end, long term, long index) {}

  SegmentBytes(byte[] bytes) {
    this.bytes = bytes;
    int last = bytes.length;
    while (last > 0 && bytes[last - 1] == 0) {
      last--;
    }
    this.written = last;
  }

  static SegmentBytes of(Path file) throws IOException {
    return new SegmentBytes(Files.readAllBytes(file));
  }

  boolean headerWhole() {
    return written >= HEADER_BYTES
        && Arrays.equals(bytes, 0, HEADER_BYTES, HEADER, 0, HEADER_BYTES);
  }

  /** Nothing but the beginning of a header: the file was made and not used. */
  boolean unused() {
    return written <= HEADER_BYTES && Arrays.equals(bytes, 0, written, HEADER, 0, written);
  }

  boolean zerosFrom(int at) {
    return written <= at;
  }

  ByteBuffer slice(int from, int to) {
    return ByteBuffer.wrap(bytes, from, to - from);
  }

  /** Returns a segment that has only the entries from {@code first} to {@code last}. */
  ByteBuffer cut(Entry first, Entry last) {
    return ByteBuffer.allocate(HEADER_BYTES + last.end() - first.start())
        .put(HEADER)
        .put(slice(first.start(), last.end()))
        .flip();
  }

  /** The entry without its size and checksum. */
  ByteBuffer proto(Entry entry) {
    ByteBuffer in = slice(entry.start(), entry.end() - CHECKSUM_BYTES);
    varint(in);
    return in;
  }

  /** The whole entry that begins there; null when there is none. */
  Entry entryAt(int start) {
    ByteBuffer in = ByteBuffer.wrap(bytes).position(start);
    long size = varint(in);
    long contentEnd = in.position() + size;
    if (size <= 0 || contentEnd + CHECKSUM_BYTES > bytes.length) {
      return null;
    }
    in.limit((int) contentEnd);
    long term = field(TERM, in);
    long index = field(INDEX, in);
    // Index 0 is left out by protobuf. Elsewhere these two fields spare most checksums of a search.
    if (term <= 0 || index < 0 || index == 0 && start != HEADER_BYTES) {
      return null;
    }
    int end = (int) contentEnd + CHECKSUM_BYTES;
    return checksumWritten(end) == checksumOf(start, end)
        ? new Entry(start, end, term, index)
        : null;
  }

  private static long field(byte tag, ByteBuffer in) {
    if (!in.hasRemaining() || in.get(in.position()) != tag) {
      return 0;
    }
    in.get();
    return varint(in);
  }

  private static long varint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
      byte next = in.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        // The shortest form is written: a last byte of 0 is one that is missing.
        return next == 0 && shift > 0 ? MALFORMED : value;
      }
    }
    return MALFORMED;
  }

  private int checksumWritten(int end) {
    return ByteBuffer.wrap(bytes).getInt(end - CHECKSUM_BYTES);
  }

  private int checksumOf(int start, int end) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, start, end - CHECKSUM_BYTES - start);
    return (int) crc.getValue();
  }

  /** Whether nothing was written behind the broken entry that begins there. */
  boolean endsWithEntryAt(int start) {
    ByteBuffer in = ByteBuffer.wrap(bytes).position(start);
    long size = varint(in);
    return size > 0
        && zerosFrom((int) Math.min(bytes.length, in.position() + size + CHECKSUM_BYTES));
  }

  /** The whole entries anywhere behind {@code at}, where none begins. */
  List<Entry> entriesBehind(int at) {
    List<Entry> entries = new ArrayList<>();
    int next = at + 1;
    while (next < written) {
      Entry entry = bytes[next] == 0 ? null : entryAt(next);
      if (entry != null) {
        entries.add(entry);
      }
      next = entry == null ? next + 1 : entry.end();
    }
    return entries;
  }

  /**
   * Whether the entry that begins there is broken as a crash breaks it: what did not reach the disk
   * reads as zeros up to the end of a block, or lies behind the end of the file. A changed bit in
   * an entry that was written whole is something else, and so are zeros in front of another entry
   * in the same block.
   *
   * @param behind {@link #entriesBehind} it
   */
  boolean unfinished(int start, List<Entry> behind) {
    ByteBuffer in = ByteBuffer.wrap(bytes).position(start);
    long size = varint(in);
    if (size <= 0) {
      int sizeEnd = start;
      while (sizeEnd < bytes.length && bytes[sizeEnd] < 0 && sizeEnd - start < SIZE_BYTES_MAX) {
        sizeEnd++;
      }
      return zeros(sizeEnd, blockEnd(sizeEnd));
    }
    int next = behind.isEmpty() ? bytes.length : behind.get(0).start();
    long end = in.position() + size + CHECKSUM_BYTES;
    if (end > next) {
      return behind.isEmpty(); // else its size is wrong
    }
    return partMissing(start, (int) end);
  }

  private boolean partMissing(int start, int end) {
    if (zeros(end, blockEnd(end - 1))) {
      return MissingBlocks.in(slice(start, end), start) || checksumCutShort(start, end);
    }
    int lastBlock = end - 1 - (end - 1) % MissingBlocks.BLOCK_BYTES;
    return lastBlock > start && MissingBlocks.in(slice(start, lastBlock), start);
  }

  private int blockEnd(int at) {
    return Math.min(bytes.length, at + MissingBlocks.bytesToBlockEnd(at));
  }

  /** The write ended within the checksum, or before it. */
  private boolean checksumCutShort(int start, int end) {
    int is = checksumWritten(end);
    long should = Integer.toUnsignedLong(checksumOf(start, end));
    for (int missingBits = Byte.SIZE; missingBits <= Integer.SIZE; missingBits += Byte.SIZE) {
      if (is == (int) (should >>> missingBits << missingBits)) {
        return true;
      }
    }
    return false;
  }

  private boolean zeros(int from, int to) {
    for (int at = from; at < to; at++) {
      if (bytes[at] != 0) {
        return false;
      }
    }
    return true;
  }
}
