package io.sluice.datanode.pipe.plan;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.image.OmittedSeries;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.Wanted;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A region as one pipe sees it from its position: the questions that all rules of planning share.
 */
final class Outlook {
  final RegionFacts facts;
  final RegionImage image;
  final long position;
  final Wanted wanted;
  final Deferrals deferrals;
  final SelectionHistory selections;

  final OmittedSeries quarantined;

  Outlook(RegionFacts facts, long position, Wanted wanted) {
    this.facts = facts;
    this.image = facts.image();
    this.position = position;
    this.wanted = wanted;
    this.deferrals = image.deferralsOf(wanted.pipeNumber());
    this.selections =
        new SelectionHistory(
            wanted.scope(),
            image.quarantine().selectionSteps(wanted.pipeNumber()),
            facts.database());
    this.quarantined = image.quarantine().of(wanted.pipeNumber());
  }

  /**
   * Returns the index up to which the pipe returns the receiver's own points to it, or 0. It does
   * so only if it has passed them before and the receiver has gone back, which means that it was
   * restored.
   */
  static long returnedTo(RegionImage image, long position, Wanted wanted, long deliveredTo) {
    long passed = image.recordedDelivery(wanted.pipeNumber(), wanted.receiver());
    return Math.max(position, Math.max(deliveredTo, wanted.lostAfter())) < passed ? passed : 0;
  }

  /**
   * Returns whether the pipe sends a file. It omits the receiver's own points, which prevents
   * loops.
   */
  boolean sends(SealedFile file) {
    return sends(file, position, wanted.deliveredTo());
  }

  boolean sends(SealedFile file, long after, long deliveredTo) {
    return !file.route().passes(wanted.receiver())
        || (file.end() > deliveredTo
            && file.start() < returnedTo(image, after, wanted, deliveredTo));
  }

  /** Returns the durable files that end after an index, by ascending end. */
  Stream<SealedFile> filesAfter(long index) {
    return facts.parts().files().stream()
        .filter(file -> index < file.end() && file.end() <= facts.durableIndex());
  }

  /** Returns the selected points of the range with this end that are not quarantined. */
  PointFilter selected(long end) {
    return unquarantined(selections.filterAt(end), end);
  }

  PointFilter unquarantined(PointFilter filter, long end) {
    return filter.withoutQuarantined(quarantined, end);
  }

  /**
   * Removes the quarantined series that the selection has added automatically. The pipe's user may
   * lack the privilege to change them, which must not stop the pipe.
   */
  PointFilter withoutRejectedGapSeries(PointFilter filter) {
    PipeSelection selection = wanted.scope().selection();
    if (!selection.addsGaps() || quarantined.isEmpty()) {
      return filter;
    }
    var named = new PatternSet(selection.patterns());
    return filter.only(
        key ->
            !(Quality.isOfSource(key.measurement()) && quarantined.holds(key))
                || named.matches(key.path()));
  }

  /** Returns a test for the series that were released at an index, if there are any. */
  Optional<Predicate<SeriesKey>> rejoining(long index) {
    return quarantined.releases().containsKey(index)
        ? Optional.of(
            key -> quarantined.find(key).filter(one -> one.rejoinIndex() == index).isPresent())
        : Optional.empty();
  }

  /**
   * Returns the index of the last deletion that applies to a file. Without SyncDelOp, points are
   * sent as they were written, unless they were deleted before the pipe selected the database.
   */
  long deletedUpTo() {
    return wanted.deletions()
        ? Long.MAX_VALUE
        : Math.max(facts.baseline().certainIndex(), selections.selectedAt());
  }

  /** Returns what is omitted from the range with this end. */
  Omissions omissions(long end, UnaryOperator<PointFilter> narrowed) {
    long historyEnd = facts.baseline().certainIndex();
    PointFilter filter =
        selected(end)
            .within(
                new TimeRange(
                    end <= historyEnd ? facts.expiredBefore() : Long.MIN_VALUE, Long.MAX_VALUE));
    return new Omissions(narrowed.apply(filter), deletedUpTo(), image);
  }

  /**
   * Returns the newest entry apart from deletions that may have removed points from any changeset.
   */
  long cutByState() {
    // The index of the entry that quarantined a series is not recorded, but it was applied.
    return quarantined.isEmpty() ? selections.alteredAt() : facts.logEnd();
  }

  /** Returns the entry that defers some classes of series from the position on. */
  Deferral defer(List<PriorityClass> classes, boolean keepsBulkOpen) {
    long appliedTo =
        facts.features().test(Feature.UNCONFIRMED_SLICES)
            ? Math.min(position, wanted.appliedTo())
            : position;
    return new Deferral.Defer(
        position, Math.max(position, wanted.deliveredTo()), appliedTo, classes, keepsBulkOpen);
  }
}
