package io.sluice.datanode.catalog;

import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.time.TrustedTime;
import io.sluice.storage.region.LocalRegion;
import java.util.function.Supplier;

/**
 * Decides which points have expired: those older than their database's TTL, by this node's trusted
 * time. They are hidden and not sent. If the TTL is raised or removed before their file is deleted,
 * they are visible again. Thread-safe.
 *
 * @param catalog this node's copy
 */
public record Expiry(Supplier<CatalogIndex> catalog, TrustedTime time) {
  /**
   * @param ttlMs the TTL that was applied, 0 for none
   * @param firstTimeMs the first time stamp that has not expired; Long.MIN_VALUE without TTL
   */
  public record Cutoff(long ttlMs, long firstTimeMs) {
    public static final Cutoff NONE = new Cutoff(0, Long.MIN_VALUE);
  }

  /** The cutoff of a database as of now, for sending and removing. */
  public Cutoff of(String database) {
    return of(catalog.get().ttlMs(database));
  }

  /** The cutoff of a region as of now; for a dropped database, by its last TTL. */
  public Cutoff of(LocalRegion region) {
    return region.image().droppedIndex() == 0
        ? of(region.database())
        : of(catalog.get().ttlOfDroppedMs(region.id()));
  }

  /**
   * The first time stamp that queries show, for a database with a TTL. Hiding points loses nothing,
   * so an untrusted clock may be used here.
   */
  public long firstShownMs(DatabaseInfo database) {
    return time.shownMs() - database.getTtlMs();
  }

  private Cutoff of(long ttlMs) {
    if (ttlMs == 0) {
      return Cutoff.NONE;
    }
    long trustedMs = time.trustedMs();
    return trustedMs == TrustedTime.UNKNOWN ? Cutoff.NONE : new Cutoff(ttlMs, trustedMs - ttlMs);
  }
}
