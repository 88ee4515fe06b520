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
 * @param pipes those that lose points, or all if none does
 * @param after the end of the file before them
 * @param files by ascending end, at least one
 * @param delivered whether all pipes have sent them
 */
public record UnsentDropPlan(
    List<Long> pipes, long after, List<SealedFile> files, boolean delivered) {
  private static final TimeRange NONE = new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE);

  /**
   * @param durable the region as {@code FileLayout.planned} describes it
   * @param applied has the present state of the pipes
   * @param settledIndex a file above it may still be asked for by another replica
   * @param expiredBefore points before it have expired; Long.MIN_VALUE when none have
   * @return null when no file may be removed
   */
  public static UnsentDropPlan of(
      RegionImage durable,
      RegionImage applied,
      long settledIndex,
      Excess excess,
      long expiredBefore) {
    Set<SealedFile> removable =
        Set.copyOf(excess.removable(durable.files(), applied, settledIndex, expiredBefore));
    List<SealedFile> files = new ArrayList<>();
    long bytes = 0;
    long after = RegionImage.NOTHING;
    for (SealedFile file : durable.files()) {
      if (removable.contains(file)
          && bytes < excess.bytes()
          && (files.isEmpty()
              || excess.isDelivered(files.get(0), applied) == excess.isDelivered(file, applied))) {
        files.add(file);
        bytes += file.lengthBytes();
      } else if (!files.isEmpty()) {
        break; // A drop removes one contiguous range of the log.
      } else {
        after = file.end();
      }
    }
    if (files.isEmpty()) {
      return null;
    }
    boolean delivered = excess.isDelivered(files.get(0), applied);
    List<Long> pipes =
        excess.positions().keySet().stream()
            .filter(
                pipe ->
                    delivered || files.stream().anyMatch(file -> excess.needs(pipe, file, applied)))
            .sorted()
            .toList();
    return new UnsentDropPlan(pipes, after, files, delivered);
  }

  /** Those that some pipe has not sent. */
  public List<SealedFile> unsent() {
    return delivered ? List.of() : files;
  }

  /**
   * @param series how many have points in {@link #unsent}
   */
  public UnsentDrop drop(int series, long atMs) {
    TimeRange times = files.stream().map(SealedFile::times).reduce(NONE, TimeRange::span);
    long bytes = unsent().stream().mapToLong(SealedFile::lengthBytes).sum();

    long last = files.get(files.size() - 1).end();
    return new UnsentDrop(pipes, after, last, atMs, bytes, series, times);
  }
}
