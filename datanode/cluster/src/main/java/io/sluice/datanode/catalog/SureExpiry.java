package io.sluice.datanode.catalog;

import io.sluice.common.time.TrustedTime;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.storage.region.compact.DeviceExpiry;
import io.sluice.storage.region.compact.FileExpiry;
import java.util.Optional;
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
    return confirmed() ? expiry.firstTimeMs(database) : Long.MIN_VALUE;
  }

  @Override
  public Optional<DeviceExpiry> byDevice(String database) {
    DatabaseTtl ttl = expiry.ttl(database);
    if (ttl.uniform() || !confirmed()) {
      return Optional.empty();
    }
    long nowMs = expiry.time().trustedMs();
    return nowMs == TrustedTime.UNKNOWN
        ? Optional.empty()
        : Optional.of(new DeviceExpiry(ttl, nowMs));
  }

  private boolean confirmed() {
    return confirmedMsAgo.getAsLong() <= UNCONFIRMED_MS_MAX;
  }
}
