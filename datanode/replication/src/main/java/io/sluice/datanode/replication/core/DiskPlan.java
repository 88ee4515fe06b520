package io.sluice.datanode.replication.core;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Decides on which of a node's disks its logs are. Disks should be equally full. */
public final class DiskPlan {
  /** Disks whose free fractions differ by no more than this are even. */
  private static final double TOLERANCE = 0.1;

  /** A disk should have room for so many logs, so that moving one does not overshoot. */
  private static final int LOGS_PER_DISK = 8;

  private DiskPlan() {}

  /** The size of a disk and its free space. */
  public record Space(long totalBytes, long freeBytes) {
    public static final Space NONE = new Space(0, 0);

    double freeFraction() {
      return totalBytes == 0 ? 0 : (double) freeBytes / totalBytes;
    }
  }

  /** A log and the size of its files. */
  public record Log<D>(UUID id, D disk, long bytes) {}

  /** The move of a log to a disk. */
  public record Move<D>(UUID log, D to) {}

  /** Returns, of the disks that are about the emptiest, the one with the fewest logs. */
  public static <D> Optional<D> forNewLog(
      List<D> disks, Function<D, Space> spaces, ToIntFunction<D> logs) {
    double best = disks.stream().map(spaces).mapToDouble(Space::freeFraction).max().orElse(0);
    return disks.stream()
        .filter(disk -> spaces.apply(disk).freeFraction() >= best * (1 - TOLERANCE))
        .min(Comparator.comparingInt(logs));
  }

  /**
   * Returns the size above which a log should be split, so that it can be spread over the disks.
   */
  public static long logBytesMax(List<Space> disks) {
    long smallest =
        disks.stream().mapToLong(Space::totalBytes).filter(bytes -> bytes > 0).min().orElse(0);
    return disks.size() > 1 && smallest > 0 ? smallest / LOGS_PER_DISK : Long.MAX_VALUE;
  }

  /**
   * Returns the move from the fullest possible disk to the emptiest that narrows their gap most.
   */
  public static <D> Optional<Move<D>> next(Map<D, Space> disks, List<Log<D>> logs) {
    Comparator<D> fullestFirst = Comparator.comparingDouble(disk -> disks.get(disk).freeFraction());
    return disks.keySet().stream()
        .max(fullestFirst)
        .flatMap(
            to ->
                logs.stream()
                    .filter(
                        log ->
                            disks.containsKey(log.disk())
                                && helps(log.bytes(), disks.get(log.disk()), disks.get(to)))
                    .min(
                        Comparator.<Log<D>, D>comparing(Log::disk, fullestFirst)
                            .thenComparingLong(log -> -log.bytes()))
                    .map(log -> new Move<>(log.id(), to)));
  }

  /**
   * A move must narrow the gap noticeably, and may reverse it only by half, so that logs do not
   * return.
   */
  private static boolean helps(long bytes, Space from, Space to) {
    double gap = to.freeFraction() - from.freeFraction();
    double narrowed = (double) bytes / from.totalBytes() + (double) bytes / to.totalBytes();
    return gap > TOLERANCE
        && narrowed >= gap / 100
        && narrowed <= 1.5 * gap
        && bytes < to.freeBytes();
  }
}
