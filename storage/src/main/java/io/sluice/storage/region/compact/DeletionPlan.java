package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.Tombstones;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Chooses files to rewrite because at least half of their points are deleted. It reads the index of
 * a file once, and again only after a new deletion of some of its times. One thread at a time.
 */
public final class DeletionPlan {
  /** A smaller file waits for a merge, which also removes deleted points. */
  static final long FILE_BYTES_MIN = 256 << 10;

  /** Limits the time for which a survey delays other orders. */
  static final int READS_PER_SURVEY = 16;

  private static final double DELETED_SHARE_MIN = 0.5;

  private final Estimate estimate;
  private final Map<SealedFile, Boolean> mostlyDeleted = new HashMap<>();
  private Tombstones known;
  private boolean surveying;
  private Set<Hidden> deletions = Set.of();

  /** Reads which fraction of a file's points is deleted. */
  @FunctionalInterface
  public interface Estimate {
    /** Must return 0 for a file without deleted points, or the file is rewritten forever. */
    double deletedShare(SealedFile file, Function<SeriesKey, List<TimeRange>> hidden);
  }

  /** Creates the plan of one region. */
  public DeletionPlan(Estimate estimate) {
    this.estimate = estimate;
  }

  /** Returns whether a region can have an order at all. */
  public static boolean possible(RegionImage region) {
    return !region.hidden().isEmpty() && region.files().stream().anyMatch(DeletionPlan::isLarge);
  }

  private static boolean isLarge(SealedFile file) {
    return file.lengthBytes() >= FILE_BYTES_MIN;
  }

  /** Examines some of the readable files about which nothing is known. */
  public void survey(List<SealedFile> files, Tombstones tombstones) {
    mostlyDeleted.keySet().retainAll(new HashSet<>(files));
    learn(tombstones);
    surveying = false;
    int reads = 0;
    for (SealedFile file : files) {
      if (!isLarge(file) || mostlyDeleted.containsKey(file)) {
        continue;
      }
      if (!touch(deletions, file)) {
        mostlyDeleted.put(file, false);
      } else if (reads++ < READS_PER_SURVEY) {
        double share = estimate.deletedShare(file, series -> hidden(file, series));
        mostlyDeleted.put(file, share >= DELETED_SHARE_MIN);
      } else {
        surveying = true;
        return;
      }
    }
  }

  /** Returns whether the last survey has left files for the next. */
  public boolean isSurveying() {
    return surveying;
  }

  @SuppressWarnings("ReferenceEquality") // Tombstones are immutable, and comparing them is costly.
  private void learn(Tombstones tombstones) {
    if (tombstones == known) {
      return;
    }
    Set<Hidden> all = new HashSet<>();
    tombstones.forEachDeletion(all::add);
    List<Hidden> added = all.stream().filter(one -> !deletions.contains(one)).toList();
    mostlyDeleted.entrySet().removeIf(file -> !file.getValue() && touch(added, file.getKey()));
    known = tombstones;
    deletions = all;
  }

  private static boolean touch(Collection<Hidden> deletions, SealedFile file) {
    return deletions.stream().anyMatch(one -> touches(one, file));
  }

  private static boolean touches(Hidden deletion, SealedFile file) {
    return deletion.hides(file.end(), file.route()) && deletion.range().overlaps(file.times());
  }

  private List<TimeRange> hidden(SealedFile file, SeriesKey series) {
    List<Hidden> history = known.get(series);
    return history == null
        ? List.of()
        : history.stream().filter(one -> touches(one, file)).map(Hidden::range).toList();
  }

  /**
   * Returns the order for the oldest surveyed file that is mostly deleted and that no pipe needs.
   *
   * @param settledIndex a file above it may still be asked for by another replica
   */
  public Optional<LogEntry.RemoveDeleted> next(
      RegionImage durable, List<PipeFloor> floors, long settledIndex) {
    long last = ExpiryPlan.lastUnneeded(durable, floors, settledIndex);
    return durable.files().stream()
        .filter(file -> file.end() <= last && mostlyDeleted.getOrDefault(file, false))
        .filter(file -> floors.stream().allMatch(floor -> hasSent(floor, file)))
        .findFirst()
        .map(file -> new LogEntry.RemoveDeleted(file.end()));
  }

  private static boolean hasSent(PipeFloor floor, SealedFile file) {
    return file.end() <= floor.position() && !floor.unmerged().contains(file.end());
  }
}
