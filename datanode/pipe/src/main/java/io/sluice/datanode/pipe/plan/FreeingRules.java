package io.sluice.datanode.pipe.plan;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreeingPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Decides which regions of one disk free how much of their delivered history (ADR 103). Performs no
 * I/O.
 */
public final class FreeingRules {
  private static final double FREE_FRACTION = 0.15;

  private static final long NEGLIGIBLE_BYTES_MAX = 32L << 20;

  private FreeingRules() {}

  /**
   * So little space is not worth a cutoff in the present or the future, which would end summaries
   * and comparisons.
   */
  private static long negligibleBytes(long diskBytes) {
    return Math.min(NEGLIGIBLE_BYTES_MAX, diskBytes / 50);
  }

  /**
   * The state of a disk.
   *
   * @param removedBytes what will become free without a further order
   * @param urgentBelow with less free space, the rejection of writes is near
   */
  public record Space(long totalBytes, long freeBytes, long removedBytes, long urgentBelow) {
    public long missingBytes() {
      return Math.max(urgentBelow, (long) (FREE_FRACTION * (double) totalBytes))
          - freeBytes
          - removedBytes;
    }

    public long urgentBytes() {
      return urgentBelow - freeBytes - removedBytes;
    }
  }

  /**
   * A region that may free points.
   *
   * @param backedUpTo a restored receiver would need the files after this log index
   * @param inContact false if a receiver cannot be asked, and so may be lost
   */
  public record Region(UUID id, FreeingPlan plan, long backedUpTo, boolean inContact) {}

  private record Candidate(Region region, FreeingPlan.Offer offer) {
    boolean lacksBackup() {
      return offer.last() > region.backedUpTo;
    }
  }

  /**
   * Returns the accepted offers by region: those with a backup first, and the oldest of them first.
   * Points without a backup, and those of a receiver that is out of contact, go only if it is
   * urgent.
   *
   * @param recentAfter the same applies to later points, which continuous queries may still need
   */
  public static Map<UUID, List<FreeingPlan.Offer>> accept(
      List<Region> regions, Space space, long recentAfter) {
    List<Candidate> candidates =
        regions.stream()
            .flatMap(
                region -> region.plan.offers().stream().map(offer -> new Candidate(region, offer)))
            .sorted(
                Comparator.comparing(Candidate::lacksBackup)
                    .thenComparingLong(one -> one.offer.cutoff()))
            .toList();
    Map<UUID, List<FreeingPlan.Offer>> accepted = new HashMap<>();
    long worthwhile =
        candidates.stream().mapToLong(one -> one.offer.bytes()).sum()
            - negligibleBytes(space.totalBytes);
    long bytes = 0;
    for (Candidate one : candidates) {
      long wanted =
          one.lacksBackup() || !one.region.inContact ? space.urgentBytes() : space.missingBytes();
      if (one.offer.cutoff() > recentAfter) {
        wanted = Math.min(space.urgentBytes(), worthwhile);
      }
      if (bytes < wanted && one.region.plan.next(one.offer, space.freeBytes).isPresent()) {
        accepted.computeIfAbsent(one.region.id, id -> new ArrayList<>()).add(one.offer);
        bytes += one.offer.bytes();
      }
    }
    return accepted;
  }

  /**
   * Returns the timestamps that are not in the future. If most of the node's data, and more than a
   * negligible amount, begins after its clock, the data tells the time.
   */
  public static TimeRange past(List<SealedFile> files, long clock, long diskBytes) {
    long newerBytes =
        Math.max(
            negligibleBytes(diskBytes),
            files.stream().mapToLong(SealedFile::lengthBytes).sum() / 2);
    for (SealedFile file :
        files.stream()
            .sorted(Comparator.comparingLong((SealedFile one) -> one.times().first()).reversed())
            .toList()) {
      newerBytes -= file.lengthBytes();
      if (newerBytes < 0) {
        return TimeRange.before(Math.max(clock, file.times().first()));
      }
    }
    return TimeRange.before(clock);
  }
}
