package io.sluice.storage.region.store;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Accounts for objects that may stay in the unused part of a {@link MemoryBudget}. When writers
 * need the memory, the oldest objects are evicted. Thread-safe.
 */
final class SpareMemory {
  /** The size of each object, by the task that evicts it, oldest first. */
  private final Map<Runnable, Long> kept = new LinkedHashMap<>();

  private volatile long bytes;

  synchronized void add(Runnable eviction, long objectBytes) {
    kept.put(eviction, objectBytes);
    bytes += objectBytes;
  }

  /** Returns whether the object was still there. */
  synchronized boolean remove(Runnable eviction) {
    Long objectBytes = kept.remove(eviction);
    if (objectBytes != null) {
      bytes -= objectBytes;
    }
    return objectBytes != null;
  }

  long bytes() {
    return bytes;
  }

  /** Evicts objects until at most {@code bytesMax} remain. Evictions run without this lock. */
  void shrinkTo(long bytesMax) {
    for (Runnable next = oldestAbove(bytesMax); next != null; next = oldestAbove(bytesMax)) {
      if (remove(next)) {
        next.run();
      }
    }
  }

  private synchronized Runnable oldestAbove(long bytesMax) {
    return bytes > bytesMax && !kept.isEmpty() ? kept.keySet().iterator().next() : null;
  }
}
