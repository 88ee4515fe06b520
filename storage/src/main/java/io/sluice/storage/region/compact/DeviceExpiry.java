package io.sluice.storage.region.compact;

import io.sluice.common.ttl.DatabaseTtl;

/** The TTLs of a database whose devices expire at different times, with a trusted time. */
public record DeviceExpiry(DatabaseTtl ttl, long nowMs) {
  /** Returns the first timestamp of a device that has not expired, or Long.MIN_VALUE. */
  public long firstTimeMs(String device) {
    return DatabaseTtl.firstTimeMs(ttl.ofDevice(device), nowMs);
  }
}
