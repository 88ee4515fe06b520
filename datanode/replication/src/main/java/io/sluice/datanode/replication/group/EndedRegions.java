package io.sluice.datanode.replication.group;

import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The regions of a shared log that must not begin again although this node's catalog may still list
 * them (ADR 37). Nothing is stored, because a node starts with a current catalog. Thread-safe.
 */
final class EndedRegions {
  private final Set<UUID> ids = ConcurrentHashMap.newKeySet();
  private final AtomicLong gaps = new AtomicLong();
  private final AtomicLong gapsBeforeCatalog = new AtomicLong();

  void add(UUID region) {
    ids.add(region);
  }

  boolean contains(UUID region) {
    return ids.contains(region);
  }

  /** Records that a snapshot has replaced log entries, any of which may have ended a region. */
  void entriesSkipped() {
    gaps.incrementAndGet();
  }

  /** Returns whether every end is known here or in the catalog, refreshing that if necessary. */
  boolean complete(BooleanSupplier refreshCatalog) {
    long seen = gaps.get();
    if (gapsBeforeCatalog.get() < seen && refreshCatalog.getAsBoolean()) {
      gapsBeforeCatalog.accumulateAndGet(seen, Math::max);
    }
    return gapsBeforeCatalog.get() >= seen;
  }
}
