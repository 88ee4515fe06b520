package io.sluice.storage.point;

import io.sluice.common.status.StatusException;

/** Reserves the memory of a list of series while the list is being built. */
@FunctionalInterface
public interface ListingMeter {
  /** Allows a list of any size. */
  ListingMeter UNLIMITED = (device, series) -> {};

  /** Is called before series of a device are added, and throws if they do not fit. */
  void reserve(String device, int series) throws StatusException;
}
