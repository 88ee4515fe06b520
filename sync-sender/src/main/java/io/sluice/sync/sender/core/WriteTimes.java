package io.sluice.sync.sender.core;

import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Remembers when a region's log grew, so that a position has an age whether its rows are in memory,
 * in files or in a gap. Reads no clock. Thread-safe.
 */
public final class WriteTimes {
  private static final int MARKS_MAX = 8_192;
  private static final long FIRST_SPACING_MS = 500;

  /** After this long without an observation, the times of new entries are unknown. */
  private static final long UNOBSERVED_MS = 10_000;

  /** The entries after each index were written at or shortly after its time. */
  private final NavigableMap<Long, Long> marks = new TreeMap<>();

  private long spacingMs = FIRST_SPACING_MS;
  private long lastIndex = -1;
  private long observedAtMs;

  /** The entries before the first mark were written before this time. */
  private long knownFromMs;

  /** Records the region's last data index. A feed calls this at least once a second. */
  public synchronized void observe(long index, long nowMs) {
    if (lastIndex < 0 || (index > lastIndex && nowMs - observedAtMs > UNOBSERVED_MS)) {
      marks.clear();
      knownFromMs = nowMs;
    } else if (index > lastIndex
        && (marks.isEmpty() || nowMs - marks.lastEntry().getValue() >= spacingMs)) {
      marks.put(lastIndex, nowMs);
    }
    lastIndex = Math.max(lastIndex, index);
    observedAtMs = nowMs;
    if (marks.size() > MARKS_MAX) {
      coarsen();
    }
  }

  private void coarsen() {
    spacingMs *= 2;
    Iterator<Long> times = marks.values().iterator();
    for (long keptMs = times.next(); times.hasNext(); ) {
      long atMs = times.next();
      if (atMs - keptMs < spacingMs) {
        times.remove();
      } else {
        keptMs = atMs;
      }
    }
  }

  /** Forgets the times of the entries up to an index. */
  public synchronized void delivered(long index) {
    Map.Entry<Long, Long> needed = marks.floorEntry(index);
    if (needed != null) {
      marks.headMap(needed.getKey()).clear();
      knownFromMs = needed.getValue();
    }
    spacingMs = marks.size() <= 2 ? FIRST_SPACING_MS : spacingMs;
  }

  /**
   * Returns when the first entry after a position was written, or {@code nowMs} if there is none.
   *
   * @param estimateMs estimates that time for an entry that was not observed
   */
  public long writtenAfter(long position, long nowMs, LongSupplier estimateMs) {
    long latestMs;
    synchronized (this) {
      Map.Entry<Long, Long> mark = marks.floorEntry(position);
      if (position >= lastIndex || mark != null) {
        return position >= lastIndex ? nowMs : mark.getValue();
      }
      latestMs = knownFromMs;
    }
    return Math.min(latestMs, estimateMs.getAsLong());
  }
}
