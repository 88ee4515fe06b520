package io.sluice.storage.region.scrub;

import io.sluice.storage.region.SealedFile;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The progress of a node's scrub through its sealed files: regions by id, in each the files by
 * their end. Immutable; the caller does what {@link #next} says and continues with the round that
 * it returns.
 *
 * @param beganMs epoch milliseconds
 * @param over whether every file was checked
 * @param region of the last file looked at, null before the first
 * @param end of that file's range
 */
public record ScrubRound(long beganMs, boolean over, UUID region, long end) {
  /** Below the end of any range. */
  private static final long BEFORE_ALL = Long.MIN_VALUE;

  /** A completed round, as if it had begun at {@code nowMs}. */
  public static ScrubRound over(long nowMs) {
    return new ScrubRound(nowMs, true, null, BEFORE_ALL);
  }

  private static ScrubRound began(long nowMs) {
    return new ScrubRound(nowMs, false, null, BEFORE_ALL);
  }

  /** Returns by how much this round has exceeded the interval; 0 if it has not, or is over. */
  public long overdueMs(long nowMs, long intervalMs) {
    return over || intervalMs == 0 || nowMs - beganMs <= intervalMs
        ? 0
        : nowMs - beganMs - intervalMs;
  }

  /** The next step. */
  public sealed interface Next {
    /**
     * Check this file; {@code then} is the round afterwards, whatever the result.
     *
     * @param region the file's
     */
    record Check(UUID region, SealedFile file, ScrubRound then) implements Next {}

    /** Every file was checked. */
    record Finish(ScrubRound then) implements Next {}

    /** Wait this long, or until the files or settings change. */
    record Rest(long forMs) implements Next {}
  }

  /**
   * @param all files of every region on this node as of its last durable range, by ascending end;
   *     those that come behind this round's place are the next round's. Not asked while it rests
   * @param intervalMs between the beginnings of two rounds
   */
  public Next next(Supplier<SortedMap<UUID, List<SealedFile>>> all, long nowMs, long intervalMs) {
    if (over) {
      boolean clockWentBack = nowMs < beganMs;
      long leftMs = intervalMs - (nowMs - beganMs);
      return leftMs > 0 && !clockWentBack
          ? new Next.Rest(leftMs)
          : began(nowMs).next(all, nowMs, intervalMs);
    }
    SortedMap<UUID, List<SealedFile>> files = all.get();
    for (UUID each : files.keySet()) {
      int order = region == null ? 1 : each.compareTo(region);
      long after = order > 0 ? BEFORE_ALL : end;
      if (order >= 0) {
        for (SealedFile file : files.get(each)) {
          if (file.end() > after) {
            return new Next.Check(each, file, new ScrubRound(beganMs, false, each, file.end()));
          }
        }
      }
    }
    return new Next.Finish(new ScrubRound(beganMs, true, null, BEFORE_ALL));
  }
}
