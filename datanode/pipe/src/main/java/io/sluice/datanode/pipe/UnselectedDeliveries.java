package io.sluice.datanode.pipe;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.core.BackupHold;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The points of a region that a pipe has delivered, no longer selects, and would therefore not send
 * to a restored receiver.
 */
record UnselectedDeliveries(LocalRegion region, long pipe, PipeScope scope, BackupHold hold) {
  /** How long they stay for FETCH SENDERS after the receiver has lost them. */
  private static final long KEPT_MS = TimeUnit.DAYS.toMillis(7);

  /** Returns the log index after which files must stay for them, or Long.MAX_VALUE. */
  long keptAfter(long nowMs) {
    return region.image().removals().losses().stream()
        .filter(
            loss ->
                loss.cause() == Loss.Cause.UNSELECTED
                    && loss.pipe() == pipe
                    && nowMs - loss.atMs() < KEPT_MS)
        .mapToLong(Loss::after)
        .reduce(start(), Math::min);
  }

  private long start() {
    return hold.formerAt(scope.revision())
        .map(
            former ->
                former
                    .unselectedAfter(region.id(), region.database(), scope)
                    .orElse(Long.MAX_VALUE))
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns their loss, unless the region has none of them or has recorded it. Its times also
   * include later, unsent points.
   */
  Optional<Loss> unrecordedLoss(long nowMs) {
    long after = start();
    RegionImage image = region.image();
    if (image.lastDataIndex() <= after
        || image.removals().losses().stream()
            .anyMatch(
                loss ->
                    loss.cause() == Loss.Cause.UNSELECTED
                        && loss.pipe() == pipe
                        && loss.after() <= after
                        && nowMs - loss.atMs() < KEPT_MS)) {
      return Optional.empty();
    }
    TimeRange times =
        Stream.of(
                region.memoryRows().firstTimeAfter(after).stream()
                    .mapToObj(
                        first ->
                            new TimeRange(first, Math.max(first, region.memoryRows().newestMs()))),
                image.files().stream().filter(file -> file.end() > after).map(SealedFile::times),
                image.removals().freed().stream()
                    .filter(range -> range.last() > after)
                    .map(FreedRange::times))
            .flatMap(ranges -> ranges)
            .reduce(TimeRange.NONE, TimeRange::span);
    return times.empty()
        ? Optional.empty()
        : Optional.of(
            new Loss(Loss.Cause.UNSELECTED, pipe, after, image.lastDataIndex(), times, nowMs));
  }
}
