package io.sluice.datanode.catalog;

import io.sluice.storage.region.compact.FileExpiry;
import java.util.function.LongSupplier;

/**
 * Decides which points have certainly expired, so that their files may be deleted: only while a
 * ConfigNode has recently confirmed the TTL. A node without contact to a ConfigNode may have an
 * outdated TTL. Thread-safe.
 *
 * @param confirmedMsAgo milliseconds since the catalog was last confirmed
 */
public record SureExpiry(Expiry expiry, LongSupplier confirmedMsAgo) implements FileExpiry {
  /** The time of several heartbeats. */
  static final long UNCONFIRMED_MS_MAX = 20_000;

  @Override
  public long firstTimeMs(String database) {
    boolean sure = confirmedMsAgo.getAsLong() <= UNCONFIRMED_MS_MAX;
    return sure ? expiry.firstTimeMs(database) : Long.MIN_VALUE;
  }
}
