package io.sluice.datanode.catalog;

import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.time.TrustedTime;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.function.Supplier;

/**
 * Decides which points have expired: those older than their database's TTL, by this node's trusted
 * time. They are hidden from queries. If the TTL is raised or removed before their file is deleted,
 * they are visible again. Thread-safe.
 *
 * @param catalog this node's copy
 */
public record Expiry(Supplier<CatalogIndex> catalog, TrustedTime time) {
  /**
   * The first time stamp of a database that has not expired, by the trusted time; Long.MIN_VALUE if
   * none has.
   */
  public long firstTimeMs(String database) {
    return firstTimeMs(catalog.get().ttlMs(database));
  }

  /** The same for a region; for a dropped database, by its last TTL. */
  public long firstTimeMs(LocalRegion region) {
    return region.image().droppedIndex() == 0
        ? firstTimeMs(region.database())
        : firstTimeMs(catalog.get().ttlOfDroppedMs(region.id()));
  }

  /**
   * The first time stamp that queries show, for a database with a TTL. Hiding points loses nothing,
   * so an untrusted clock may be used here.
   */
  public long firstShownMs(DatabaseInfo database) {
    return time.shownMs() - database.getTtlMs();
  }

  /** The first time stamp that queries show of a database; Long.MIN_VALUE if it has no TTL. */
  public long firstShownMs(String database) {
    long ttlMs = catalog.get().ttlMs(database);
    return ttlMs == 0 ? Long.MIN_VALUE : time.shownMs() - ttlMs;
  }

  private long firstTimeMs(long ttlMs) {
    if (ttlMs == 0) {
      return Long.MIN_VALUE;
    }
    long trustedMs = time.trustedMs();
    return trustedMs == TrustedTime.UNKNOWN ? Long.MIN_VALUE : trustedMs - ttlMs;
  }
}
