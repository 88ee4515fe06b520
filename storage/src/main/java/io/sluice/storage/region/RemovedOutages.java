package io.sluice.storage.region;

import java.util.Map;
import java.util.OptionalLong;

/**
 * Summarizes the points that a region has removed from an {@code @online}, or from a {@code
 * @quality} without a name, so that no remaining value holds in their outages (ADR 129).
 *
 * @param first the start of the earliest outage; Long.MAX_VALUE if there is none
 * @param until no outage lasts until this time, unless it is open
 * @param open whether an outage lasts from {@code until} to the next remaining point {@code true}
 */
public record RemovedOutages(long first, long until, boolean open) {
  public static RemovedOutages ofOnline(long time, boolean online) {
    return new RemovedOutages(online ? Long.MAX_VALUE : time, time, !online);
  }

  public static RemovedOutages ofBadQuality(long time) {
    return new RemovedOutages(time, Math.min(time, Long.MAX_VALUE - 1) + 1, /* open= */ false);
  }

  /** Adds points that were written later. */
  public RemovedOutages with(RemovedOutages added) {
    RemovedOutages latest = added.until < until ? this : added;
    return new RemovedOutages(Math.min(first, added.first), latest.until, latest.open);
  }

  /**
   * Returns the outages in the form of {@code SeriesHorizon.ends}.
   *
   * @param nextOnline the first remaining point {@code true} from {@code until} on
   */
  public Map<Long, Long> ends(OptionalLong nextOnline) {
    long end = open ? nextOnline.orElse(Long.MAX_VALUE) : until;
    return first < end ? Map.of(end - 1, Math.max(first, Long.MIN_VALUE + 1) - 1) : Map.of();
  }
}
