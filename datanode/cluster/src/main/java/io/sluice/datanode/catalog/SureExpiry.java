package io.sluice.datanode.catalog;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.ExpiryTime;
import io.sluice.storage.region.compact.DeviceExpiry;
import io.sluice.storage.region.compact.FileExpiry;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides which points have certainly expired, so that their files may be deleted: only while a
 * ConfigNode has recently confirmed the TTL. A node without contact to a ConfigNode may have an
 * outdated TTL. Thread-safe.
 *
 * @param confirmedMsAgo milliseconds since the catalog was last confirmed
 * @param isAllowed whether the pipes of this node allow a received TTL. They can be dropped or
 *     narrowed before the catalog shows that.
 */
public record SureExpiry(
    Expiry expiry, LongSupplier confirmedMsAgo, Predicate<ReceivedSetting> isAllowed)
    implements FileExpiry {
  /** The time of several heartbeats. */
  static final long UNCONFIRMED_MS_MAX = 20_000;

  @Override
  public Optional<DeviceExpiry> of(String database) {
    ExpiryTime now = expiry.time().expiryTime();
    CatalogIndex index = expiry.catalog().get();
    boolean outdated =
        index.received(ManagedKind.TTL).filter(ttl -> !isAllowed.test(ttl.accepted())).isPresent();
    return outdated || !now.isKnown() || confirmedMsAgo.getAsLong() > UNCONFIRMED_MS_MAX
        ? Optional.empty()
        : Optional.of(
            new DeviceExpiry(index.ttl(database), index.ownTtl(database), now, expiry.precision()));
  }
}
