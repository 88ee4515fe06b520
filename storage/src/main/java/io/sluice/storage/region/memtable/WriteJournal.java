package io.sluice.storage.region.memtable;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Records which blocks each log entry has written to, so that reading a range of entries costs no
 * more than their points. One thread appends, and any thread reads.
 */
final class WriteJournal {
  private static final int ENTRY_BYTES = 20;
  private static final int WRITE_BYTES = 4;

  // Full arrays are replaced by longer copies. All are written before the counts.
  private volatile long[] indexes = {};
  private volatile RowBlock[] blocks = {};

  /** The number of blocks after each entry. */
  private volatile int[] ends = {};

  /** The points of the memtable after each entry. */
  private volatile long[] totals = {};

  private volatile int writes;
  private volatile int count;

  long heapBytes() {
    return (long) ENTRY_BYTES * indexes.length + (long) WRITE_BYTES * blocks.length;
  }

  void add(long index, RowBlock block, long totalPoints) {
    int write = writes;
    if (write == blocks.length) {
      blocks = Arrays.copyOf(blocks, write + write / 2 + 2);
    }
    blocks[write] = block;
    int at = count > 0 && indexes[count - 1] == index ? count - 1 : count;
    if (at == indexes.length) {
      int length = at + at / 2 + 2;
      indexes = Arrays.copyOf(indexes, length);
      ends = Arrays.copyOf(ends, length);
      totals = Arrays.copyOf(totals, length);
    }
    indexes[at] = index;
    ends[at] = write + 1;
    totals[at] = totalPoints;
    writes = write + 1;
    count = at + 1;
  }

  private int writesBefore(int entry) {
    return entry == 0 ? 0 : Math.min(writes, ends[entry - 1]);
  }

  /** Returns the blocks that the entries in (afterIndex, upToIndex] wrote to, oldest first. */
  Set<RowBlock> blocks(long afterIndex, long upToIndex) {
    int seen = count;
    int from = writesBefore(firstAbove(indexes, seen, afterIndex));
    int to = Math.max(from, writesBefore(firstAbove(indexes, seen, upToIndex)));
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
