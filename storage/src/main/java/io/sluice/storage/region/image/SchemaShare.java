package io.sluice.storage.region.image;

import java.util.UUID;

/**
 * Limits the schema memory that one sender can take at a receiver (ADR 110).
 *
 * <p>A sender may grow while it holds at most four times what stays free. One sender alone thus
 * gets four fifths, and no number of senders uses up the rest. A sender that has reached its share
 * leaves room for every smaller one.
 */
public final class SchemaShare {
  private static final int HELD_PER_FREE = 4;

  private SchemaShare() {}

  /** Returns how much a sender may grow; zero or less if it has reached its share. */
  public static long room(long heldBytes, long freeBytes) {
    return freeBytes - (heldBytes + freeBytes) / (HELD_PER_FREE + 1);
  }

  /**
   * Returns how much of a region's schema counts against a sender. The record of deletions counts
   * against all that feed the region, so that deleting and creating series does not evade the
   * limit. The cost grows with the number of devices.
   */
  public static long heldBy(UUID sender, RegionImage image) {
    if (image.appliedPositions().keySet().stream()
        .noneMatch(source -> source.clusterId().equals(sender))) {
      return 0;
    }
    return image.schemaHeapBytes()
        - image.schema().values().stream()
            .filter(device -> !device.origins().contains(sender))
            .mapToLong(device -> device.heapBytes() + device.sampling().heapBytes())
            .sum();
  }
}
