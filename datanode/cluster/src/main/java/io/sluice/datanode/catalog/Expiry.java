package io.sluice.datanode.catalog;

import io.sluice.common.time.ExpiryTime;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TrustedTime;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.function.Supplier;

/**
 * Decides which points have expired: those older than their device's TTL, by this node's trusted
 * time. They are hidden from queries. If the TTL is raised or removed before their file is deleted,
 * they are visible again. Thread-safe.
 *
 * @param catalog this node's copy
 */
public record Expiry(Supplier<CatalogIndex> catalog, TrustedTime time) {
  /**
   * Returns the first timestamp of a database that a new pipe must send, by the trusted time, or
   * Long.MIN_VALUE. A receiver's TTL never makes a pipe skip a point.
   */
  public long firstTime(String database) {
    CatalogIndex index = catalog.get();
    return Math.min(
        firstTime(index.ttl(database).longestMs()), firstTime(index.ownTtl(database).longestMs()));
  }

  /** The same for a region; for a dropped database, by its last TTL. */
  public long firstTime(LocalRegion region) {
    return region.image().droppedIndex() == 0
        ? firstTime(region.database())
        : firstTime(catalog.get().ttlOfDroppedMs(region.id()));
  }

  public TimePrecision precision() {
    return catalog.get().precision();
  }

  /** The TTLs of a database's devices. */
  public DatabaseTtl ttl(String database) {
    return catalog.get().ttl(database);
  }

  /**
   * The first timestamp that queries show under a TTL; Long.MIN_VALUE without one. Hiding points
   * loses nothing, so an untrusted clock may be used here.
   */
  public long firstShownTime(long ttlMs) {
    return DatabaseTtl.firstTime(ttlMs, time.shownMs(), precision());
  }

  /** Returns the cutoffs that queries apply to a database now. */
  public ExpiryCutoffs cutoffs(String database) {
    return new ExpiryCutoffs(ttl(database), time.shownMs());
  }

  /** The first timestamp that queries show of a device. */
  public long firstShownTime(String database, String device) {
    return firstShownTime(ttl(database).ofDevice(device));
  }

  private long firstTime(long ttlMs) {
    if (ttlMs == 0) {
      return Long.MIN_VALUE;
    }
    ExpiryTime trusted = time.expiryTime();
    return trusted.isKnown()
        ? DatabaseTtl.firstTime(ttlMs, trusted.nowMs(ttlMs), precision())
        : Long.MIN_VALUE;
  }
}
