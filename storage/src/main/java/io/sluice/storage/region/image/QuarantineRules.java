package io.sluice.storage.region.image;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.EntryRules.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides the log entries by which a pipe omits series and releases them again. */
final class QuarantineRules {
  private QuarantineRules() {}

  static Decision quarantine(RegionImage image, long index, LogEntry.QuarantineSeries hold) {
    OmittedSeries before = image.quarantine().of(hold.pipeNumber());
    List<QuarantinedSeries> held = new ArrayList<>();
    int conflicts = before.conflictCount();
    for (SeriesConflict conflict : hold.series()) {
      var key = new SeriesKey(conflict.device(), conflict.measurement());
      if (before.find(key).filter(QuarantinedSeries::conflicted).isEmpty()) {
        conflicts++;
      }
      String reason = conflict.reason().isEmpty() ? "rejected" : conflict.reason();
      held.add(omitted(before, key, hold.sinceIndex(), hold.atMs(), reason));
    }
    if (conflicts > Quarantine.SERIES_MAX) {
      return Decision.answer(
          new ApplyResult.Refused(
              StatusCode.PIPE_ERROR,
              "a pipe holds back at most " + Quarantine.SERIES_MAX + " series of a region"));
    }
    return Decision.bookkeeping(
        index, List.of(new Change.SeriesQuarantined(hold.pipeNumber(), held)));
  }

  static Decision awaitRoom(RegionImage image, long index, LogEntry.AwaitRoom wait) {
    OmittedSeries before = image.quarantine().of(wait.pipeNumber());
    Stream<QuarantinedSeries> held =
        wait.series().stream()
            .map(key -> omitted(before, key, wait.sinceIndex(), wait.atMs(), heldFor(before, key)));
    return Decision.bookkeeping(index, Change.SeriesQuarantined.inParts(wait.pipeNumber(), held));
  }

  /**
   * A series that is held for a conflict keeps that reason, so that only RETRY PIPE releases it.
   */
  private static String heldFor(OmittedSeries omitted, SeriesKey key) {
    return omitted
        .find(key)
        .filter(QuarantinedSeries::held)
        .map(QuarantinedSeries::reason)
        .orElse(QuarantinedSeries.NO_ROOM);
  }

  /** A series that was omitted before keeps its first index. */
  private static QuarantinedSeries omitted(
      OmittedSeries before, SeriesKey key, long sinceIndex, long atMs, String reason) {
    Optional<QuarantinedSeries> known = before.find(key);
    return new QuarantinedSeries(
        key,
        Math.min(sinceIndex, known.map(QuarantinedSeries::sinceIndex).orElse(sinceIndex)),
        0,
        known.filter(QuarantinedSeries::held).map(QuarantinedSeries::sinceMs).orElse(atMs),
        reason,
        known.map(QuarantinedSeries::discardedTo).orElse(0L));
  }

  static Decision rejoin(RegionImage image, long index, long pipeNumber) {
    return release(index, pipeNumber, image.quarantine().of(pipeNumber).held(), 0);
  }

  static Decision discardDeleted(RegionImage image, long index, long pipeNumber) {
    return release(index, pipeNumber, image.quarantine().of(pipeNumber).held(), index);
  }

  static Decision admit(RegionImage image, long index, LogEntry.AdmitSeries admit) {
    OmittedSeries omitted = image.quarantine().of(admit.pipeNumber());
    return release(
        index,
        admit.pipeNumber(),
        admit.series().stream()
            .flatMap(key -> omitted.find(key).stream())
            .filter(QuarantinedSeries::waits),
        0);
  }

  /** Seals all rows first, so that no range lies across the index. */
  private static Decision release(
      long index, long pipeNumber, Stream<QuarantinedSeries> held, long discardedTo) {
    List<Change> changes =
        Change.SeriesQuarantined.inParts(
            pipeNumber,
            held.map(
                one ->
                    new QuarantinedSeries(
                        one.key(),
                        one.sinceIndex(),
                        index,
                        one.sinceMs(),
                        one.reason(),
                        Math.max(one.discardedTo(), discardedTo))));
    var applied = new ApplyResult.Applied(index);
    return changes.isEmpty()
        ? Decision.answer(applied)
        : new Decision(applied, changes, Set.of(), true, true);
  }
}
