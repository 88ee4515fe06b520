package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses expired points to remove, once no replica can ask for their files and every pipe has
 * delivered them. Pure.
 *
 * <p>A file is normally removed as a whole, after its last point has expired. It stays while its
 * points may replace older ones in a file that stays, because the old values would reappear if the
 * TTL were raised. A timestamp in the future would thus keep files forever. Such files are
 * rewritten without their expired points, at most {@link #REWRITES_PER_TTL} times during one TTL.
 */
public final class ExpiryPlan {
  private static final int REWRITES_PER_TTL = 4;

  private ExpiryPlan() {}

  /**
   * Returns the end of the newest file that every pipe has delivered and no replica can ask for.
   */
  public static long lastUnneeded(RegionImage durable, List<PipeFloor> floors, long settledIndex) {
    return floors.stream()
        .mapToLong(PipeFloor::deliveredTo)
        .reduce(Math.min(settledIndex, durable.index()), Math::min);
  }

  /** Returns the order for the oldest adjacent files up to {@code last} that can go as a whole. */
  public static Optional<LogEntry.ExpirePoints> removal(
      List<SealedFile> files, long last, long beforeMs) {
    List<SealedFile> expired = expired(files, beforeMs, last);
    if (expired.isEmpty()) {
      return Optional.empty();
    }
    int from = files.indexOf(expired.get(0));
    int count = 1;
    while (count < expired.size() && files.get(from + count).equals(expired.get(count))) {
      count++;
    }
    long after = from == 0 ? RegionImage.NOTHING : files.get(from - 1).end();
    return Optional.of(new LogEntry.ExpirePoints(after, expired.get(count - 1).end(), beforeMs));
  }

  /**
   * Returns the order to rewrite the oldest file with expired points, if a file up to {@code last}
   * is overdue. Repeating it reaches the overdue file.
   */
  public static Optional<LogEntry.ExpirePoints> rewrite(
      List<SealedFile> files, long last, long ttlMs, DeviceExpiry expiry) {
    if (ttlMs == DatabaseTtl.FOREVER) {
      return Optional.empty();
    }
    long stepMs = Math.max(1, ttlMs / REWRITES_PER_TTL);
    // The cutoff moves in steps, so that a rewritten file is not due again immediately.
    long cutoffMs = expiry.time().nowMs(ttlMs) - ttlMs;
    long beforeMs = expiry.precision().fromMs(cutoffMs - Math.floorMod(cutoffMs, stepMs));
    long future = expiry.precision().fromMs(expiry.time().nowMs() + stepMs);
    List<SealedFile> due =
        files.stream()
            .filter(file -> file.end() <= last && file.times().first() < beforeMs)
            .toList();
    boolean overdue =
        due.stream()
            .map(file -> file.times().last())
            .anyMatch(latest -> latest < beforeMs || latest > future);
    return overdue
        ? Optional.of(new LogEntry.ExpirePoints(due.get(0).end() - 1, due.get(0).end(), beforeMs))
        : Optional.empty();
  }

  /** Returns the files up to {@code last} that can be removed as a whole. */
  public static List<SealedFile> expired(List<SealedFile> files, long beforeMs, long last) {
    List<SealedFile> expired = new ArrayList<>();
    List<TimeRange> staying = new ArrayList<>();
    for (SealedFile file : files) {
      if (file.end() > last) {
        break;
      }
      if (file.times().last() < beforeMs && staying.stream().noneMatch(file.times()::overlaps)) {
        expired.add(file);
      } else if (file.times().first() < beforeMs) {
        staying.add(file.times());
      }
    }
    return expired;
  }

  /**
   * Returns the expired files that can be dropped when space runs out. An unsent file does not wait
   * for older ones, because nothing can be rewritten before it is sent, and its loss is recorded.
   *
   * @param sentTo the end of the last file that all pipes have sent
   */
  public static List<SealedFile> droppable(
      List<SealedFile> files, long beforeMs, long last, long sentTo) {
    List<SealedFile> droppable = expired(files, beforeMs, Math.min(last, sentTo));
    files.stream()
        .filter(file -> sentTo < file.end() && file.end() <= last && file.times().last() < beforeMs)
        .forEach(droppable::add);
    return droppable;
  }
}
