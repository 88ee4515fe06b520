package io.sluice.datanode.replication.replica;

import io.sluice.common.status.StatusCode;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.ApplyResult.Refused;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.WritePart;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/**
 * Keeps a write that is attempted again from being applied twice. A leader has applied whatever the
 * log held before its term, so that its image and what is under way here are all there is to know.
 * The entry itself stays as it always was: replicas apply whatever is in the log. Thread-safe.
 */
final class WritesUnderWay {
  static final String FORGOTTEN =
      "This statement was sent again after so many others that it is not known whether it took"
          + " effect the first time; it was not repeated: please check";

  /** As many as may be in flight. */
  private final ConcurrentMap<WritePart, CompletableFuture<ApplyResult>> underWay =
      new ConcurrentHashMap<>();

  private final Supplier<RegionImage> image;

  /**
   * @param image as of the last applied entry
   */
  WritesUnderWay(Supplier<RegionImage> image) {
    this.image = image;
  }

  /**
   * Called while this replica leads, right before the entry is to go into the log.
   *
   * @param again whether the write was attempted before
   * @return the outcome of the one attempt that counts
   */
  CompletableFuture<ApplyResult> once(
      WritePart part, boolean again, Supplier<CompletableFuture<ApplyResult>> submit) {
    CompletableFuture<ApplyResult> mine = new CompletableFuture<>();
    CompletableFuture<ApplyResult> other = underWay.putIfAbsent(part, mine);
    if (other != null) {
      return other;
    }
    // An attempt that is not under way any more is in the image now, if it was applied.
    RegionImage now = image.get();
    CompletableFuture<ApplyResult> outcome =
        switch (now.writes().of(part)) {
          case APPLIED -> CompletableFuture.completedFuture(new Applied(now.index()));
          case FORGOTTEN ->
              again
                  ? CompletableFuture.completedFuture(
                      new Refused(StatusCode.INTERNAL_ERROR, FORGOTTEN))
                  : submit.get();
          case NOT_APPLIED -> submit.get();
        };
    outcome.whenComplete(
        (result, failure) -> {
          underWay.remove(part, mine);
          if (failure != null) {
            mine.completeExceptionally(failure);
          } else {
            mine.complete(result);
          }
        });
    return mine;
  }
}
