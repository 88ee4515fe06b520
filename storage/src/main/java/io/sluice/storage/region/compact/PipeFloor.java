package io.sluice.storage.region.compact;

import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.image.RegionImage;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * How far a pipe has shipped a region, as far as this node knows: it may be further, never less
 * far.
 *
 * @param position log index up to which everything is at the receiver; 0 as long as it has not said
 * @param begunTo end of the last range whose transfer has begun; at or above the position
 * @param deletions whether the pipe sends deletions; if not, deleted points must stay in files that
 *     it has not sent
 * @param deliveredTo files that end above this index must not expire; it is below the position
 *     while the pipe has skipped points that it is to send later
 * @param unmerged ends of files that must not be merged, because they lie at a border of the pipe's
 *     delivery, or because it must compare them with the points that they overwrite
 * @param backedUpTo a restored receiver would need the files that end above this index again
 */
public record PipeFloor(
    long position,
    long begunTo,
    boolean deletions,
    long deliveredTo,
    Set<Long> unmerged,
    long backedUpTo) {
  /** Creates the floor of a pipe whose receiver has no scheduled backups. */
  public PipeFloor(
      long position, long begunTo, boolean deletions, long deliveredTo, Set<Long> unmerged) {
    this(position, begunTo, deletions, deliveredTo, unmerged, Long.MAX_VALUE);
  }

  /** Creates the floor of a pipe that has skipped nothing. */
  public PipeFloor(long position, long begunTo, boolean deletions) {
    this(position, begunTo, deletions, position, Set.of());
  }

  /**
   * Returns the floor of a pipe that may have skipped points.
   *
   * @param position the index up to which the receiver lacks nothing
   */
  public static PipeFloor of(
      RegionImage image,
      long pipeNumber,
      long position,
      long begunTo,
      boolean deletions,
      Set<Long> unmerged) {
    long deliveredTo = image.quarantine().deliveredTo(pipeNumber, position);
    Set<Long> borders = new HashSet<>(unmerged);
    // The receiver relies on this border, so it also holds while the position is unknown (ADR 74).
    Optional.ofNullable(image.deliveries().get(pipeNumber))
        .flatMap(recorded -> image.firstFileAfter(recorded.index()))
        .ifPresent(file -> borders.add(file.end()));
    Deferrals deferrals = image.deferralsOf(pipeNumber);
    if (deferrals.gaps().stream().allMatch(gap -> gap.isFinishedAt(position))) {
      return new PipeFloor(position, begunTo, deletions, deliveredTo, borders);
    }
    // A gap can stay for weeks, so only the files at its borders are kept from merging.
    LongStream.concat(deferrals.mergeBounds(position), LongStream.of(position, begunTo))
        .forEach(bound -> image.firstFileAfter(bound).ifPresent(file -> borders.add(file.end())));
    return new PipeFloor(position, position, deletions, deliveredTo, borders);
  }

  /** Returns this floor for a receiver whose last backup reaches only to {@code index}. */
  public PipeFloor keepingAfter(long index) {
    return new PipeFloor(
        position, begunTo, deletions, Math.min(deliveredTo, index), unmerged, index);
  }

  /**
   * Returns this floor for a pipe that had once delivered the files up to {@code index}, which may
   * expire.
   */
  public PipeFloor releasingUpTo(long index) {
    return new PipeFloor(
        position, begunTo, deletions, Math.max(deliveredTo, index), unmerged, backedUpTo);
  }
}
