package io.sluice.datanode.catalog;

import io.sluice.common.time.TrustedTime;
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
  public Optional<DeviceExpiry> of(String database) {
    long nowMs = expiry.time().trustedMs();
    return nowMs == TrustedTime.UNKNOWN || confirmedMsAgo.getAsLong() > UNCONFIRMED_MS_MAX
        ? Optional.empty()
        : Optional.of(new DeviceExpiry(expiry.ttl(database), nowMs, expiry.precision()));
  }
}
