package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses files to remove because all their points have expired, once no replica can ask for them
 * and every pipe has delivered them. A file stays if its points may replace older ones in a file
 * that stays: if the TTL were raised, the old values would reappear. Pure.
 */
public final class ExpiryPlan {
  private ExpiryPlan() {}

  /**
   * @param durable the region as of its last durable range, no order for its files under way
   * @param floors of every pipe
   * @param settledIndex a loaded file above it may still be asked for by another replica
   * @param beforeMs points before it have expired; Long.MIN_VALUE when none have
   * @return empty when no file can be removed
   */
  public static Optional<LogEntry.Expire> next(
      RegionImage durable, List<PipeFloor> floors, long settledIndex, long beforeMs) {
    LogEntry.Expire order =
        new LogEntry.Expire(beforeMs, lastUnneeded(durable, floors, settledIndex));
    return expired(durable, order).isEmpty() ? Optional.empty() : Optional.of(order);
  }

  /** The end of the newest file that every pipe has delivered and no replica can ask for. */
  public static long lastUnneeded(RegionImage durable, List<PipeFloor> floors, long settledIndex) {
    return floors.stream()
        .mapToLong(PipeFloor::deliveredTo)
        .reduce(Math.min(settledIndex, durable.index()), Math::min);
  }

  /** The files that a replica removes for an order. */
  public static List<SealedFile> expired(RegionImage durable, LogEntry.Expire order) {
    List<SealedFile> expired = new ArrayList<>();
    List<TimeRange> staying = new ArrayList<>();
    for (SealedFile file : durable.files()) {
      if (file.end() > order.last()) {
        break;
      }
      if (file.times().last() < order.beforeMs()
          && staying.stream().noneMatch(file.times()::overlaps)) {
        expired.add(file);
      } else if (file.times().first() < order.beforeMs()) {
        staying.add(file.times());
      }
    }
    return expired;
  }
}
