package io.sluice.datanode.replication.core;

import io.sluice.common.disk.DiskRoom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/** Decides on which of a node's disks its logs are. Disks should be equally full. */
public final class DiskPlan {
  /** Disks whose free fractions differ by no more than this are even. */
  private static final double TOLERANCE = 0.1;

  /** Disks whose room differs by no more than this fraction are equally good for a copy. */
  private static final double COPY_TOLERANCE = 0.02;

  /** A disk should have room for so many logs, so that moving one does not overshoot. */
  private static final int LOGS_PER_DISK = 8;

  private DiskPlan() {}

  /**
   * The size of a disk and its free space.
   *
   * @param keptBytes with less free space, it rejects writes
   */
  public record Space(long totalBytes, long freeBytes, long keptBytes) {
    public static final Space NONE = new Space(0, 0, 0);

    public long roomBytes() {
      return freeBytes - keptBytes;
    }

    double freeFraction() {
      return totalBytes == 0 ? 0 : (double) freeBytes / totalBytes;
    }
  }

  /** A log, with the sizes of its TsFiles and of its entries. */
  public record Log<D>(UUID id, D disk, long bytes, long entryBytes, boolean movable) {}

  /** The move of a log to a disk. */
  public record Move<D>(UUID log, D to) {}

  /** Returns, of the disks that are about the emptiest, the one with the fewest logs. */
  public static <D> Optional<D> forNewLog(Map<D, Space> disks, ToIntFunction<D> logs) {
    return best(disks, space -> space.roomBytes() > 0 ? space.freeFraction() : 0, TOLERANCE, logs);
  }

  /** Returns a disk with about the most room, on which the balancer has counted for a copy. */
  public static <D> Optional<D> forCopy(Map<D, Space> disks, ToIntFunction<D> logs) {
    return best(disks, space -> (double) Math.max(0, space.roomBytes()), COPY_TOLERANCE, logs);
  }

  private static <D> Optional<D> best(
      Map<D, Space> disks, ToDoubleFunction<Space> merit, double tolerance, ToIntFunction<D> logs) {
    double best = disks.values().stream().mapToDouble(merit).max().orElse(0);
    return disks.keySet().stream()
        .filter(disk -> merit.applyAsDouble(disks.get(disk)) >= best * (1 - tolerance))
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
   * Returns the move of the largest possible log from the fullest possible disk to the emptiest.
   */
  public static <D> Optional<Move<D>> next(Map<D, Space> disks, List<Log<D>> logs) {
    Map<D, DiskRoom> rooms = new HashMap<>();
    disks.forEach(
        (disk, space) ->
            rooms.put(
                disk,
                new DiskRoom(
                    logs.stream()
                        .filter(log -> log.disk().equals(disk))
                        .mapToLong(Log::bytes)
                        .sum(),
                    space.roomBytes())));
    Comparator<D> fullestFirst = Comparator.comparingDouble(disk -> disks.get(disk).freeFraction());
    List<D> targets = disks.keySet().stream().sorted(fullestFirst.reversed()).toList();
    List<Log<D>> candidates =
        logs.stream()
            .filter(log -> log.movable() && disks.containsKey(log.disk()))
            .sorted(
                Comparator.<Log<D>, D>comparing(Log::disk, fullestFirst)
                    .thenComparingLong(log -> -log.bytes()))
            .toList();
    for (Log<D> log : candidates) {
      DiskRoom from = rooms.get(log.disk());
      double share = from.isCrowded() ? from.shareForRelief() : DiskRoom.AMPLE;
      for (D to : targets) {
        if (log.bytes() + log.entryBytes() < rooms.get(to).roomBeyond(share)
            && (from.isCrowded() || helps(log.bytes(), disks.get(log.disk()), disks.get(to)))) {
          return Optional.of(new Move<>(log.id(), to));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * A move must narrow the gap noticeably, and may reverse it only by half, so that logs do not
   * return.
   */
  private static boolean helps(long bytes, Space from, Space to) {
    double gap = to.freeFraction() - from.freeFraction();
    double narrowed = (double) bytes / from.totalBytes() + (double) bytes / to.totalBytes();
    return gap > TOLERANCE && narrowed >= gap / 100 && narrowed <= 1.5 * gap;
  }
}
