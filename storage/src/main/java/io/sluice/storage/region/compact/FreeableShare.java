package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;

/**
 * The part of a file that may be freed.
 *
 * @param times from its first to its last point
 * @param bytes an estimate
 * @param whole whether the file has no other points
 */
public record FreeableShare(TimeRange times, long bytes, boolean whole) {

  /** Returns the share of two files together. */
  FreeableShare and(FreeableShare other) {
    return new FreeableShare(times.span(other.times), bytes + other.bytes, whole && other.whole);
  }
}
