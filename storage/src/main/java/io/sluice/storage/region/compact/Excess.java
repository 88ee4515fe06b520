package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.image.RegionImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Files that a region may remove because its pipes have too much to send, or the disk is full.
 *
 * @param positions those of the pipes that send the region, by pipe number
 * @param after only files of a backlog that end after this log index may be removed. With {@link
 *     RegionImage#NOTHING}, any file may.
 * @param bytes to be freed, roughly
 * @param expiredOnly whether only files whose points have all expired may be removed
 */
public record Excess(Map<Long, Long> positions, long after, long bytes, boolean expiredOnly) {
  /** Combines the excesses of two pipes. The bytes count once. */
  public Excess and(Excess other) {
    Map<Long, Long> both = new HashMap<>(positions);
    both.putAll(other.positions);
    return new Excess(
        both,
        Math.min(after, other.after),
        Math.max(bytes, other.bytes),
        expiredOnly && other.expiredOnly);
  }

  /**
   * Returns the files whose removal reduces this excess.
   *
   * @param applied has the present state of the pipes
   * @param last the end of the last file that may be removed
   */
  public List<SealedFile> removable(
      List<SealedFile> files, RegionImage applied, long last, long expiredBefore) {
    long sentTo =
        files.stream()
            .takeWhile(file -> isDelivered(file, applied))
            .mapToLong(SealedFile::end)
            .reduce(0, Math::max);
    List<SealedFile> candidates =
        expiredOnly ? ExpiryPlan.droppable(files, expiredBefore, last, sentTo) : files;
    Set<SealedFile> corrections = possibleCorrections(files, applied);
    return candidates.stream()
        .filter(file -> !corrections.contains(file))
        .filter(file -> after < file.end() && file.end() <= last)
        .filter(file -> after == RegionImage.NOTHING || isBacklog(file, applied))
        .toList();
  }

  /** Returns the delivered files without which a gap might send a value that they have replaced. */
  private Set<SealedFile> possibleCorrections(List<SealedFile> files, RegionImage applied) {
    Set<SealedFile> found = new HashSet<>();
    TimeRange owed = TimeRange.NONE;
    for (SealedFile file : files) {
      if (owed.overlaps(file.times()) && hasDeliveredValues(file, applied)) {
        found.add(file);
      }
      if (!isDelivered(file, applied)) {
        owed = owed.span(file.times());
      }
    }
    return found;
  }

  /** Returns whether no pipe needs a file, not even for a quarantined series or for a history. */
  boolean isDelivered(SealedFile file, RegionImage applied) {
    return positions.keySet().stream().noneMatch(pipe -> needs(pipe, file, applied));
  }

  /** The progress of collectors may still be waiting. */
  private boolean hasDeliveredValues(SealedFile file, RegionImage applied) {
    return positions.keySet().stream()
        .noneMatch(pipe -> needs(pipe, file, applied, applied.deferralsOf(pipe)));
  }

  private boolean isBacklog(SealedFile file, RegionImage applied) {
    return positions.entrySet().stream()
        .anyMatch(pipe -> applied.deferralsOf(pipe.getKey()).owes(file, pipe.getValue()));
  }

  boolean needs(long pipe, SealedFile file, RegionImage applied) {
    return needs(pipe, file, applied, applied.deferralsOf(pipe));
  }

  private boolean needs(long pipe, SealedFile file, RegionImage applied, Deferrals deferrals) {
    long position = positions.get(pipe);
    return deferrals.owes(file, position)
        || deferrals.owesHistory(file, position)
        || file.end() > applied.quarantine().deliveredTo(pipe, position);
  }
}
