package io.sluice.datanode.pipe.plan;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;

/**
 * Decides up to which index a pipe promises that it will not mix delivered rows with new ones (ADR
 * 74). The promise rests on the recorded delivery, across which no leader merges files.
 */
public final class SettlementRules {
  private SettlementRules() {}

  /**
   * Returns whether recording a delivery up to {@code completeTo} would settle more data. This is
   * the case once for each sealed range, and never in an idle region.
   */
  public static boolean advances(
      RegionImage image, RegionFacts.Parts parts, long recorded, long completeTo) {
    return boundary(parts, recorded) < Math.min(boundary(parts, completeTo), image.lastDataIndex());
  }

  /**
   * Returns the settled index of a pipe with this recorded delivery.
   *
   * @param parts must be read after the image, so that no finished merge is missed
   */
  public static long settledTo(RegionImage image, RegionFacts.Parts parts, long recorded) {
    boolean mergesAcross =
        image.orders().pending().stream()
            .anyMatch(
                order ->
                    order.what() instanceof LogEntry.Compact merge
                        && merge.after() < recorded
                        && recorded < merge.last());
    return mergesAcross ? 0 : boundary(parts, recorded);
  }

  /** Returns the index up to which no row shares a file or a memtable with one after a position. */
  private static long boundary(RegionFacts.Parts parts, long position) {
    return parts.files().stream()
        .filter(file -> file.end() > position)
        .mapToLong(SealedFile::start)
        .reduce(Math.min(position, parts.flushedTo(position)), Math::min);
  }
}
