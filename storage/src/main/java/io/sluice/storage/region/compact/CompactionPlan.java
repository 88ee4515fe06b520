package io.sluice.storage.region.compact;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses a run of adjacent files to merge next. No file of a run is larger than the others
 * together, so that a point is rewritten only when its file at least doubles: that bounds write
 * amplification. Usually a run has at least {@link #RUN_FILES}, or makes a file that is nearly
 * full; of several the longest is taken. A region with many small files merges the run that saves
 * most files per rewritten byte; with fewer, only files that all pipes have sent are merged.
 *
 * <p>A run becomes one file for each route, so the limits of a run apply to each of its routes.
 *
 * <p>The rule of sizes is that of HBase's "exploring" compaction. Files that are full are never
 * merged again, and do not count as many: a region has about one for each {@link #RUN_BYTES_MAX},
 * and some tens of small ones. Pure; the same arguments give the same plan.
 */
public final class CompactionPlan {
  /** Files that make a run worth a merge. */
  static final int RUN_FILES = 8;

  /** Files that a merge must save: files of different routes are not merged into one. */
  private static final int RUN_SAVED = 4;

  /**
   * Limit of one route in a run, since its files are open at a time, with index entries in memory.
   */
  private static final int ROUTE_FILES_MAX = 32;

  /** Limit of all routes in a run, since a merge needs disk space and delays later orders. */
  private static final long ALL_ROUTES_BYTES_MAX = 1L << 30;

  /**
   * In a large region a run may have this fraction of all bytes instead, so that the files of many
   * routes become full too. The free space that its merge needs is about the disk's reserve.
   */
  private static final int REGION_PART = 32;

  /** With many routes, runs are long, so only this many starts are tried for one file of each. */
  private static final int STARTS_PER_ROUND = 8;

  /** With this many files a region has many small ones. */
  static final int MANY_FILES = 32;

  /** A merge does not make larger files: they would be sent and staged as one changeset. */
  static final long RUN_BYTES_MAX = 128L << 20;

  /**
   * On a small disk, a file has at most this fraction of it, so that it can be rewritten, or copied
   * for a pipe, when the disk is nearly full.
   */
  public static final int DISK_PART = 48;

  /**
   * The fixed cost of a merge, in bytes; without it, merging two tiny files would always be best.
   */
  private static final long ORDER_BYTES = 1 << 20;

  /** The segment number of files that must not be merged. */
  private static final int ALONE = 0;

  private final RegionImage image;
  private final List<SealedFile> files;
  private final boolean many;
  private final long routeBytesMax;

  /** A file of this length or more is full: two of them do not fit into one. */
  private final long fullFileBytes;

  private final List<PipeFloor> floors;
  private final long settledIndex;
  private final Predicate<SealedFile> leftAlone;

  /** Log indexes of the region's deletions and type changes, null until they are needed. */
  private NavigableSet<Long> deletions;

  /** Log index of the newest deletion of a series, or 0. */
  private final long lastSeriesDeletion;

  private CompactionPlan(
      RegionImage image,
      List<PipeFloor> floors,
      long settledIndex,
      long diskBytes,
      Predicate<SealedFile> leftAlone) {
    this.image = image;
    this.files = image.files();
    this.routeBytesMax =
        diskBytes == 0 ? RUN_BYTES_MAX : Math.min(RUN_BYTES_MAX, diskBytes / DISK_PART);
    this.fullFileBytes = routeBytesMax / 2;
    this.many =
        files.stream().filter(file -> file.lengthBytes() < fullFileBytes).count() >= MANY_FILES;
    this.floors = floors;
    this.settledIndex = settledIndex;
    this.leftAlone = leftAlone;
    this.lastSeriesDeletion =
        floors.stream().allMatch(PipeFloor::deletions) ? 0 : lastSeriesDeletion(image);
  }

  /** Whether there are enough files for any plan. */
  public static boolean possible(RegionImage durable) {
    return durable.files().size() >= RUN_FILES;
  }

  /**
   * @param durable the region as of its last durable range, no merge among its files under way
   * @param floors of every pipe
   * @param settledIndex a loaded file above it may still be asked for by another replica, which has
   *     not applied its entry: it is left alone while there are few files
   * @param diskBytes the size of the disk; 0 if it is unknown
   * @param leftAlone files that cannot be merged
   * @return empty when no merge is worth its cost
   */
  public static Optional<LogEntry.Compact> next(
      RegionImage durable,
      List<PipeFloor> floors,
      long settledIndex,
      long diskBytes,
      Predicate<SealedFile> leftAlone) {
    if (!possible(durable)) {
      return Optional.empty();
    }
    List<SealedFile> files = durable.files();
    Run best = new CompactionPlan(durable, floors, settledIndex, diskBytes, leftAlone).best();
    if (best == null) {
      return Optional.empty();
    }
    long after = best.from() == 0 ? RegionImage.NOTHING : files.get(best.from() - 1).end();
    long last = files.get(best.to() - 1).end();
    return Optional.of(new LogEntry.Compact(after, last, best.applyDeletions()));
  }

  /**
   * Files {@code [from, to)}.
   *
   * @param saved how many files fewer there are afterwards
   */
  private record Run(int from, int to, long bytes, int saved, boolean applyDeletions) {
    /** Whether it rewrites fewer bytes per saved file; of two equal runs the older is better. */
    boolean cheaperThan(Run other) {
      return other == null || cost() < other.cost();
    }

    private double cost() {
      return (double) (bytes + ORDER_BYTES) / saved;
    }

    boolean longerThan(Run other) {
      return other == null || saved > other.saved || saved == other.saved && bytes < other.bytes;
    }
  }

  private Run best() {
    int[] segments = segments();
    long routes = files.stream().map(SealedFile::route).distinct().count();
    long stride = Math.max(1, routes / STARTS_PER_ROUND);
    long regionBytes = files.stream().mapToLong(SealedFile::lengthBytes).sum();
    long bytesMax = Math.max(ALL_ROUTES_BYTES_MAX, regionBytes / REGION_PART);
    Run best = null;
    for (int from = 0; from < files.size(); from++) {
      if (segments[from] == ALONE || (from % stride != 0 && segments[from - 1] == segments[from])) {
        continue;
      }
      boolean apply = applies(files.get(from));
      RunSizes sizes = new RunSizes();
      for (int to = from + 1; to <= files.size() && segments[to - 1] == segments[from]; to++) {
        sizes.add(files.get(to - 1));
        if (sizes.routeFilesMax() > ROUTE_FILES_MAX
            || sizes.routeBytesMax() > routeBytesMax
            || to - from > FileMerge.inputsMax(sizes.routes())
            || sizes.bytes() > bytesMax) {
          break;
        }
        Run run = new Run(from, to, sizes.bytes(), sizes.saved(), apply);
        if (run.saved() > 0 && sizes.worthRewriting() && betterThan(best, run)) {
          best = run;
        }
      }
    }
    return best;
  }

  private boolean betterThan(Run best, Run run) {
    if (many) {
      return run.cheaperThan(best);
    }
    boolean manyFewer = run.to() - run.from() >= RUN_FILES && run.saved() >= RUN_SAVED;
    return (manyFewer || run.bytes() >= fullFileBytes) && run.longerThan(best);
  }

  /** For each file a segment number; adjacent files with the same number may be merged. */
  private int[] segments() {
    int[] segments = new int[files.size()];
    int number = ALONE;
    for (int i = 0; i < segments.length; i++) {
      if (!mayMerge(files.get(i))) {
        segments[i] = ALONE;
      } else if (i > 0 && segments[i - 1] != ALONE && together(files.get(i - 1), files.get(i))) {
        segments[i] = segments[i - 1];
      } else {
        number++;
        segments[i] = number;
      }
    }
    return segments;
  }

  private boolean mayMerge(SealedFile file) {
    if (leftAlone.test(file)
        || floors.stream().anyMatch(floor -> floor.unmerged().contains(file.end()))) {
      return false;
    }
    // A merge keeps one type of each series. The deletion between two types is no longer known if
    // the series has been deleted again.
    if (!applies(file) && file.end() < lastSeriesDeletion) {
      return false;
    }
    if (many) {
      return floors.stream().noneMatch(floor -> zone(floor, file) == Zone.BEGUN);
    }
    // A transfer may begin before the merge does, and the true position may be further.
    return (!file.loaded() || file.end() <= settledIndex) && receivedByAll(file);
  }

  private boolean together(SealedFile older, SealedFile newer) {
    for (PipeFloor floor : floors) {
      if (zone(floor, older) != zone(floor, newer)) {
        return false;
      }
    }
    // A deletion is a changeset of its own, between the changesets of what is written before and
    // after it.
    return receivedByAll(newer)
        || deletions().subSet(older.end(), false, newer.end(), true).isEmpty();
  }

  private boolean receivedByAll(SealedFile file) {
    return floors.stream().allMatch(floor -> zone(floor, file) == Zone.RECEIVED);
  }

  /** Whether the file's deleted points can be left out, since no pipe needs them. */
  private boolean applies(SealedFile file) {
    return floors.stream()
        .allMatch(floor -> floor.deletions() || zone(floor, file) == Zone.RECEIVED);
  }

  private enum Zone {
    RECEIVED,
    /**
     * Passed, but the pipe may read it again with its deleted points: for a receiver whose backup
     * lacks it, for a quarantined series or for an added history. A merge would make older points
     * wait for newer ones.
     */
    KEPT,
    BEGUN,
    AHEAD
  }

  private static Zone zone(PipeFloor floor, SealedFile file) {
    if (file.end() <= floor.position()) {
      boolean owesDeleted = !floor.deletions() && file.end() > floor.deliveredTo();
      return file.end() > floor.backedUpTo() || owesDeleted ? Zone.KEPT : Zone.RECEIVED;
    }
    // A pipe that streams may be inside a file's range.
    return Math.min(file.end(), file.start() + 1) <= floor.begunTo() ? Zone.BEGUN : Zone.AHEAD;
  }

  private NavigableSet<Long> deletions() {
    if (deletions == null) {
      deletions = new TreeSet<>();
      image.hidden().forEachDeletion(one -> deletions.add(one.atIndex()));
      deletions.addAll(image.typeChanges().keySet());
    }
    return deletions;
  }

  private static long lastSeriesDeletion(RegionImage image) {
    long[] last = {0};
    image
        .hidden()
        .forEachDeletion(one -> last[0] = Math.max(last[0], one.series() ? one.atIndex() : 0));
    return last[0];
  }
}
