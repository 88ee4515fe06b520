package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Chooses files to remove to make room, sent or not: as many of the oldest, adjacent ones as
 * needed. Sent and unsent files go in separate drops, so that a drop's times describe both what it
 * removes and what is lost. Pure.
 *
 * @param after the end of the file before them
 * @param files by ascending end, at least one
 */
public record UnsentDropPlan(Excess excess, long after, List<SealedFile> files) {
  private static final TimeRange NONE = new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE);

  /**
   * @param durable the region as {@code FileLayout.planned} describes it
   * @param settledIndex a file above it may still be asked for by another replica
   * @param expiredBefore points before it have expired; Long.MIN_VALUE when none have
   * @return null when no file may be removed
   */
  public static UnsentDropPlan of(
      RegionImage durable, long settledIndex, Excess excess, long expiredBefore) {
    Set<SealedFile> removable =
        Set.copyOf(
            excess.expiredOnly()
                ? ExpiryPlan.droppable(
                    durable.files(), expiredBefore, settledIndex, excess.sentTo())
                : durable.files());
    List<SealedFile> files = new ArrayList<>();
    long bytes = 0;
    long after = RegionImage.NOTHING;
    for (SealedFile file : durable.files()) {
      if (removable.contains(file)
          && file.end() > excess.after()
          && file.end() <= settledIndex
          && bytes < excess.bytes()
          && (files.isEmpty() || sent(files.get(0), excess) == sent(file, excess))) {
        files.add(file);
        bytes += file.lengthBytes();
      } else if (!files.isEmpty()) {
        break; // A drop removes one contiguous range of the log.
      } else {
        after = file.end();
      }
    }
    return files.isEmpty() ? null : new UnsentDropPlan(excess, after, files);
  }

  private static boolean sent(SealedFile file, Excess excess) {
    return file.end() <= excess.sentTo();
  }

  /** Those that some pipe has not sent. */
  public List<SealedFile> unsent() {
    return files.stream().filter(file -> !sent(file, excess)).toList();
  }

  /**
   * @param series how many have points in {@link #unsent}
   */
  public UnsentDrop drop(int series, long atMs) {
    TimeRange times = files.stream().map(SealedFile::times).reduce(NONE, TimeRange::span);
    long bytes = unsent().stream().mapToLong(SealedFile::lengthBytes).sum();

    long last = files.get(files.size() - 1).end();
    return new UnsentDrop(excess.pipes(), after, last, atMs, bytes, series, times);
  }
}
