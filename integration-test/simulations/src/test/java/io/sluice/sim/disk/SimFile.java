package io.sluice.sim.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;

/** The content of a file, in the cache and on the disk. */
public final class SimFile extends SimInode {
  private byte[] bytes = new byte[0];
  private int size;

  /** The content that survives a crash. */
  private byte[] forced = bytes;

  /** The bytes that the next sync writes. */
  private final BitSet dirty = new BitSet();

  /** Returns the current content. */
  public byte[] bytes() {
    return Arrays.copyOf(bytes, size);
  }

  /** Returns whether all of the content would survive a crash. */
  public boolean durable() {
    return Arrays.equals(bytes, 0, size, forced, 0, forced.length);
  }

  @Override
  long size() {
    return size;
  }

  int read(ByteBuffer into, long position) {
    if (position >= size) {
      return -1;
    }
    int count = Math.min(into.remaining(), size - (int) position);
    into.put(bytes, (int) position, count);
    return count;
  }

  void write(ByteBuffer from, int position, int count) {
    int end = position + count;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(end, 2 * size));
    }
    from.get(bytes, position, count);
    dirty.set(Math.min(position, size), end);
    size = Math.max(size, end);
  }

  void truncate(int length) {
    size = Math.min(size, length);
    bytes = bytes();
  }

  void force() {
    forced = Arrays.copyOf(forced, size);
    for (int from = dirty.nextSetBit(0); 0 <= from && from < size; ) {
      int to = Math.min(dirty.nextClearBit(from), size);
      System.arraycopy(bytes, from, forced, from, to - from);
      from = dirty.nextSetBit(to);
    }
    dirty.clear();
  }

  /** Like Linux, it does not write those bytes with a later sync. */
  void forceFailed() {
    dirty.clear();
  }

  /** Simulates a crash, and returns whether something was lost. */
  boolean crash(Random random) {
    if (durable()) {
      return false;
    }
    byte[] before = bytes();
    bytes =
        switch (random.nextInt(4)) {
          case 0 -> before;
          case 1 -> torn(random);
          case 2 -> zeroed();
          default -> forced.clone();
        };
    size = bytes.length;
    forced = bytes();
    dirty.clear();
    return !Arrays.equals(before, bytes);
  }

  /** Only a part of the appended bytes is durable. */
  private byte[] torn(Random random) {
    if (size <= forced.length) {
      return forced.clone();
    }
    byte[] torn = Arrays.copyOf(bytes, forced.length + random.nextInt(size - forced.length + 1));
    System.arraycopy(forced, 0, torn, 0, forced.length);
    return torn;
  }

  /** The new length is durable, but the appended bytes are zeros. */
  private byte[] zeroed() {
    return Arrays.copyOf(forced, size);
  }
}
