package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.image.RegionImage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The points of a region that a receiver has and that no pipe still needs (ADR 103).
 *
 * @param upTo they are in the files up to this log index
 * @param kept the set that {@code points} has
 */
public record DeliveredPoints(long upTo, FreeablePoints points, KeptSeries kept) {
  /**
   * A pipe that selects the region's database.
   *
   * @param frees whether its sink has {@code free_delivered}
   * @param position its receiver lacks nothing up to this log index, except for quarantined series
   */
  public record Pipe(
      long number,
      PipeScope scope,
      boolean frees,
      Baseline baseline,
      long position,
      Optional<UUID> receiver) {
    private boolean includes(Pipe other, String database) {
      return scope.selection().includesPointsOf(other.scope.selection(), database);
    }
  }

  /**
   * Applies the rules. Performs no I/O itself.
   *
   * @param image must have been read after the positions, because a series is quarantined before a
   *     position passes it
   */
  public static Optional<DeliveredPoints> of(
      RegionImage image,
      String database,
      List<Pipe> pipes,
      Function<SealedFile, List<SeriesKey>> seriesOf) {
    List<Pipe> freeing = pipes.stream().filter(Pipe::frees).toList();
    if (freeing.isEmpty()
        || image.dropped()
        || pipes.stream().anyMatch(pipe -> owesHistory(pipe, image, database))) {
      return Optional.empty();
    }
    Set<SeriesKey> received = new HashSet<>();
    // A pipe passes the receiver's own points without sending them, and the receiver may free them
    // too.
    image.files().stream()
        .filter(
            file ->
                freeing.stream()
                    .flatMap(pipe -> pipe.receiver.stream())
                    .anyMatch(file.route()::passes))
        .filter(file -> cameThroughAPipe(file, image))
        .forEach(file -> received.addAll(seriesOf.apply(file)));
    var kept =
        new KeptSeries(
            received, pipes.stream().map(pipe -> image.quarantine().of(pipe.number)).toList());
    List<Pipe> widest = widest(freeing, database);
    var selection =
        new PipeSelection(
            widest.stream().flatMap(pipe -> pipe.scope.selection().patterns().stream()).toList(),
            widest.stream()
                .map(pipe -> sentTimes(pipe, image))
                .reduce(TimeRange.ALL, TimeRange::intersect));
    FreeablePoints points =
        new FreeablePoints(
                selection.includesDatabase(database) ? PipeSelection.ALL : selection, kept)
            .within(selection.times());
    long upTo = pipes.stream().mapToLong(Pipe::position).min().orElseThrow();
    return Optional.of(new DeliveredPoints(upTo, points, kept));
  }

  /**
   * Returns the points after the times of each corrupt file that cannot go as a whole, because such
   * a file cannot be rewritten.
   */
  public FreeablePoints sparing(List<SealedFile> corrupt, TimeRange past) {
    List<SealedFile> delivered = corrupt.stream().filter(file -> file.end() <= upTo).toList();
    return delivered.stream().allMatch(points.within(past)::includeAllOf)
        ? points
        : points.within(
            TimeRange.after(
                delivered.stream().mapToLong(file -> file.times().last()).max().orElseThrow()));
  }

  /**
   * FETCH PIPE gives its copies the same route, but does not let the receiver free the originals.
   */
  private static boolean cameThroughAPipe(SealedFile file, RegionImage image) {
    return image.appliedPositions().keySet().stream()
        .anyMatch(source -> !source.isFetch() && file.route().broughtBy(source.clusterId()));
  }

  /** Returns whether a wider selection, a rejoin or a resend may still read old files. */
  private static boolean owesHistory(Pipe pipe, RegionImage image, String database) {
    List<SelectionStep> steps = image.quarantine().selectionSteps(pipe.number);
    int delivered =
        SelectionHistory.revisionOf(
            steps.stream().filter(step -> step.index() <= pipe.position).toList());
    return SelectionHistory.revisionOf(steps) > pipe.scope.revision()
        || IntStream.range(delivered, pipe.scope.revision())
            .anyMatch(
                revision ->
                    !pipe.scope
                        .selectionOf(revision)
                        .includesPointsOf(pipe.scope.selectionOf(revision + 1), database))
        || image.quarantine().stepIndexes(pipe.number).higher(pipe.position) != null;
  }

  /**
   * Omits the times that had expired at the pipe's creation, as long as a file of that history has
   * some.
   */
  private static TimeRange sentTimes(Pipe pipe, RegionImage image) {
    long first = pipe.baseline.firstUnexpiredTime();
    boolean hasSkipped =
        image.files().stream()
            .anyMatch(
                file ->
                    file.start() < pipe.baseline.certainIndex() && file.times().first() < first);
    return pipe.scope
        .selection()
        .times()
        .intersect(new TimeRange(hasSkipped ? first : Long.MIN_VALUE, Long.MAX_VALUE));
  }

  /**
   * Omits the pipes whose selection lies within that of another, so that they do not limit its
   * times.
   */
  private static List<Pipe> widest(List<Pipe> pipes, String database) {
    return pipes.stream()
        .filter(
            pipe ->
                pipes.stream()
                    .noneMatch(
                        other -> other.includes(pipe, database) && !pipe.includes(other, database)))
        .toList();
  }
}
