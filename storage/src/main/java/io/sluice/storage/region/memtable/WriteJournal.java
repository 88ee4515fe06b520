package io.sluice.storage.region.memtable;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Records which blocks each log entry has written to, so that reading a range of entries costs no
 * more than their points. One thread appends, and any thread reads.
 */
final class WriteJournal {
  private static final int WRITE_BYTES = 20;

  // Full arrays are replaced by longer copies. All are written before the count.
  private volatile long[] indexes = {};
  private volatile RowBlock[] blocks = {};

  /** The points of the memtable after each write. */
  private volatile long[] totals = {};

  private volatile int count;

  long heapBytes() {
    return (long) WRITE_BYTES * indexes.length;
  }

  void add(long index, RowBlock block, long totalPoints) {
    int at = count;
    if (at == indexes.length) {
      int length = at + at / 2 + 2;
      indexes = Arrays.copyOf(indexes, length);
      blocks = Arrays.copyOf(blocks, length);
      totals = Arrays.copyOf(totals, length);
    }
    indexes[at] = index;
    blocks[at] = block;
    totals[at] = totalPoints;
    count = at + 1;
  }

  /** Returns the blocks that the entries in (afterIndex, upToIndex] wrote to, oldest first. */
  Set<RowBlock> blocks(long afterIndex, long upToIndex) {
    int seen = count;
    int from = firstAbove(indexes, seen, afterIndex);
    int to = Math.max(from, firstAbove(indexes, seen, upToIndex));
    return new LinkedHashSet<>(Arrays.asList(blocks).subList(from, to));
  }

  /** See {@link MemTable#indexReaching}. */
  long indexReaching(long afterIndex, long upToIndex, long points) {
    int seen = count;
    int first = firstAbove(indexes, seen, afterIndex);
    long before = first == 0 ? 0 : totals[first - 1];
    int reached = firstAbove(totals, seen, before + Math.min(points, Long.MAX_VALUE - before) - 1);
    return reached == seen ? upToIndex : Math.min(upToIndex, indexes[reached]);
  }

  private static int firstAbove(long[] ascending, int length, long bound) {
    int low = 0;
    int high = length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ascending[middle] <= bound) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
