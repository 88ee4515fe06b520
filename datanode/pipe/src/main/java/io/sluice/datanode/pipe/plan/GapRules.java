package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.core.FileLayout;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.defer.Sequel;
import io.sluice.storage.region.defer.Slice;
import io.sluice.sync.sender.port.Pace;
import io.sluice.sync.sender.port.RowBounds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides when a pipe defers its backlog, and in which order it makes up for that (ADR 75). */
final class GapRules {
  /** The size of a slice if the receiver accepts only files. */
  private static final int FILE_POINTS = 250_000;

  /**
   * The newest points of a backlog that go first. This covers the handshakes of several databases.
   */
  private static final long FRESH_MS = 6_000;

  /** About three seconds of a slow link. */
  private static final int REPLAYED_SLICES_MAX = 6;

  private final Outlook outlook;
  private final StepRules steps;
  private final Deferrals deferrals;
  private final long position;
  private final Pace pace;
  private final PriorityClass bulk;

  GapRules(Outlook outlook, StepRules steps) {
    this.steps = steps;
    this.outlook = outlook;
    this.deferrals = outlook.deferrals;
    this.position = outlook.position;
    this.pace = outlook.wanted.pace();
    this.bulk = PriorityClass.bulk(pace.order().priorities());
  }

  /** Returns what must be logged before the next changeset. */
  Optional<Plan> next() {
    if (!outlook.facts.canDefer()) {
      return Optional.empty();
    }
    return change().or(this::division).<Plan>map(Plan.Log::new).or(this::nextSlice);
  }

  /** Returns the index up to which gaps take every series, or the position. */
  long takenTo() {
    List<Gap> here =
        deferrals.gaps().stream()
            .filter(gap -> gap.takes(position, position + 1) && !gap.series().isProgress())
            .toList();
    long takenTo = position;
    for (Gap gap : here) {
      long allClasses =
          gap.series().partition().stream()
              .mapToLong(
                  series ->
                      here.stream()
                          .filter(one -> one.series().equals(series))
                          .mapToLong(Gap::upTo)
                          .reduce(position, Math::max))
              .min()
              .orElseThrow();
      takenTo = Math.max(takenTo, allClasses);
    }
    return takenTo;
  }

  /** Removes the series that gaps take from the changeset with this end. */
  PointFilter withoutTaken(PointFilter filter, long end) {
    List<Gap> taking =
        deferrals.gaps().stream()
            .filter(gap -> gap.takes(position, end) && gap.series().times().equals(TimeRange.ALL))
            .toList();
    return taking.isEmpty()
        ? filter
        : filter.only(key -> taking.stream().noneMatch(gap -> gap.series().includes(key)));
  }

  /** Returns the newest entry by which a gap may take points from the changeset with this end. */
  long cutBy(long end) {
    return deferrals.gaps().stream()
        .filter(gap -> gap.takes(position, end))
        .mapToLong(gap -> Math.max(gap.id(), deferrals.boundary()))
        .reduce(0, Math::max);
  }

  /** Applies changed priorities to the gaps that the pipe has passed. */
  private Optional<Deferral> division() {
    if (!outlook.facts.canDivide() || !isReadyForSlices()) {
      return Optional.empty();
    }
    return deferrals.gaps().stream()
        .filter(gap -> !gap.isFinishedAt(position))
        .<Deferral>flatMap(
            gap ->
                Urgency.overtaking(gap, pace).stream()
                    .map(pattern -> new Deferral.Divide(gap.id(), gap.series(), pattern)))
        .findFirst();
  }

  private Optional<Deferral> change() {
    Optional<Gap> open = deferrals.openGap();
    if (open.isPresent() && !open.get().series().equals(bulk)) {
      return Optional.of(new Deferral.Resume());
    }
    boolean prioritized = !bulk.equals(PriorityClass.ALL);
    boolean starting = pace.lag() == Pace.Lag.UNKNOWN;
    boolean passing = position < deferrals.boundary() || open.isPresent();
    if (pace.order().liveFirst() && (starting || !passing) && isBehind()) {
      // If the link cannot keep up with the new rows, the bulk must stay out of the way for longer.
      boolean keepsBulkOpen = prioritized && (pace.bulkPaused() || !starting);
      return defer(
          PriorityClass.partition(
              bulk.priorities(), keepsBulkOpen ? Long.MIN_VALUE : freshFromMs()),
          keepsBulkOpen);
    }
    if (prioritized
        && open.filter(gap -> gap.after() <= position).isEmpty()
        && (pace.bulkPaused() || ((starting || !passing) && isBehind()))) {
      return defer(List.of(bulk), true);
    }
    if (deferrals.gaps().stream().anyMatch(gap -> gap.hasForgotten(position))
        || (starting && wouldReplaySlices())) {
      return defer(List.of(), false);
    }
    if (pace.bulkPaused()) {
      return Optional.empty();
    }
    boolean triesNewRows = pace.order().liveFirst() && (starting || pace.lag() == Pace.Lag.RESTED);
    if (open.filter(gap -> triesNewRows || isDrained(gap)).isPresent()) {
      return Optional.of(new Deferral.Resume());
    }
    return deferrals.sequels().stream()
        .filter(sequel -> sequel.index() == Sequel.POSTPONED)
        .findFirst()
        .map(sequel -> new Deferral.SetSequel(sequel.stepIndex(), sequel.route(), false));
  }

  /**
   * Logged slices precede all new rows, so those that a restored receiver has lost are cut again.
   */
  private boolean wouldReplaySlices() {
    return outlook.wanted.rows().isPresent()
        && deferrals.gaps().stream()
                .flatMap(gap -> gap.slices().stream())
                .filter(slice -> slice.index() > position)
                .count()
            > REPLAYED_SLICES_MAX;
  }

  private Optional<Deferral> defer(List<PriorityClass> classes, boolean keepsBulkOpen) {
    return Optional.of(outlook.defer(classes, keepsBulkOpen));
  }

  /** Rows that were written while the link was returning must not wait for the whole backlog. */
  private long freshFromMs() {
    long fresh = outlook.facts.precision().fromMs(FRESH_MS);
    long newest = Math.max(outlook.facts.newestTime(), Long.MIN_VALUE + fresh);
    return deferrals
        .extendedFrom(position)
        .map(gap -> gap.series().freshFromMs())
        .orElse(newest - fresh);
  }

  /**
   * Returns whether the unsent data would delay a new row by seconds. A point takes about a byte.
   */
  private boolean isBehind() {
    long tolerated = 4L * slicePoints();
    long fileBytes =
        outlook.facts.rows().isPresent()
            ? 0
            : outlook
                .filesAfter(position)
                .filter(outlook::sends)
                .mapToLong(SealedFile::lengthBytes)
                .sum();
    return fileBytes + (pace.lag() == Pace.Lag.NONE ? 0 : outlook.facts.unsentPoints()) > tolerated
        || isBurst();
  }

  /**
   * Returns whether the bulk in memory would occupy the link, so that waiting for a lag would be
   * too late.
   */
  private boolean isBurst() {
    return outlook
        .facts
        .rows()
        .filter(
            rows ->
                rows.exceed(
                    pace.burstBytes(),
                    outlook.facts.unsentPoints(),
                    outlook.selected(rows.end()).only(bulk::includes)))
        .isPresent();
  }

  private int slicePoints() {
    return outlook.wanted.rows().map(RowBounds::slicePoints).orElse(FILE_POINTS);
  }

  /** Only one slice is logged ahead, so that slices and new rows take turns. */
  private boolean isReadyForSlices() {
    return position >= deferrals.boundary()
        && deferrals.sliceIndexAfter(position) == Long.MAX_VALUE;
  }

  private boolean isDrained(Gap open) {
    return isReadyForSlices() && isFlushed(open) && nextSlice(open).isEmpty();
  }

  private boolean isFlushed(Gap gap) {
    return outlook.facts.parts().flushedTo(0)
        >= (gap.upTo() == Gap.OPEN ? deferrals.boundary() : gap.upTo());
  }

  /** Takes the oldest of the most urgent gaps, if it has its turn on the link. */
  private Optional<Plan> nextSlice() {
    if (!isReadyForSlices()) {
      return Optional.empty();
    }
    return Urgency.sendable(deferrals, position, pace)
        .min(
            Comparator.comparingInt((Gap gap) -> Urgency.of(gap, pace))
                .thenComparingLong(gap -> gap.history() ? gap.upTo() : gap.after()))
        .filter(gap -> Urgency.of(gap, pace) <= pace.sliceUrgency())
        // Another replica may have executed a pending merge, and passed files that it has replaced.
        .filter(
            gap ->
                isFlushed(gap)
                    && !new FileLayout(outlook.image, outlook.image)
                        .mustMergeBeforeSending(gap.doneTo(position)))
        .flatMap(
            gap ->
                nextSlice(gap)
                    .map(
                        slice ->
                            new Plan.CutSlice(
                                gap, slice, steps.omissions(gap, slice), slicePoints())));
  }

  /** Returns the start of a gap's next slice, or nothing if an open gap has no further file yet. */
  private Optional<Slice> nextSlice(Gap gap) {
    long doneTo = gap.doneTo(position);
    Optional<Slice> unfinished = gap.lastSlice().filter(last -> last.until().isPresent());
    Optional<Slice.FileRange> file = unfinished.map(Slice::file).or(() -> nextFile(gap, doneTo));
    Slice.Place from = unfinished.flatMap(Slice::until).orElse(Slice.Place.FIRST);
    return file.map(range -> new Slice(0, gap.lastIndex(), doneTo, range, from, Optional.empty()));
  }

  private Optional<Slice.FileRange> nextFile(Gap gap, long doneTo) {
    long flushedTo = gap.upTo() == Gap.OPEN ? outlook.facts.parts().flushedTo(0) : Long.MAX_VALUE;
    Optional<Slice.FileRange> end =
        Optional.of(new Slice.FileRange(gap.upTo(), gap.upTo(), Route.HERE))
            .filter(range -> gap.upTo() != Gap.OPEN);
    Predicate<SealedFile> owed =
        gap.history()
            ? steps.historyOf(gap)::mayHavePointsIn
            : file ->
                file.times().overlaps(gap.series().times())
                    && outlook.sends(file, doneTo, gap.repeatedTo());
    return outlook.facts.parts().files().stream()
        .filter(
            file ->
                doneTo < file.end()
                    && file.end() <= flushedTo
                    && file.start() < gap.upTo()
                    && owed.test(file))
        .findFirst()
        .map(Slice.FileRange::of)
        .or(() -> end);
  }
}
