package io.sluice.datanode.pipe.plan;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.pipe.plan.FreeingObstacle.Cause;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The points of a region that a receiver keeps and that no pipe still needs (ADR 103 and 123).
 *
 * <p>The invariant is that a freed point has a copy at a receiver, as of that receiver's latest
 * report. Without a report, only the operator's {@code free_delivered='true'} stands for it.
 *
 * @param upTo they are in the files up to this log index
 * @param parts by their first timestamp. There are several if the times differ between series.
 * @param obstacle the likely reason why the region's other points stay
 */
public record DeliveredPoints(long upTo, List<Part> parts, FreeingObstacle obstacle) {
  /**
   * A pipe that selects the region's database.
   *
   * @param position its receiver lacked nothing up to this log index at the last session, except
   *     for quarantined series
   */
  public record Pipe(
      long number,
      String name,
      PipeScope scope,
      FreeDelivered frees,
      Baseline baseline,
      long position,
      Optional<UUID> receiver,
      Optional<ReceiverReport> report) {
    private boolean vouches() {
      return frees == FreeDelivered.TRUE || (frees == FreeDelivered.AUTO && report.isPresent());
    }

    private long deliveredTo(RegionImage image) {
      return report
          .filter(latest -> frees != FreeDelivered.FALSE)
          .map(latest -> latest.limit(position, image.deferralsOf(number)::completeTo))
          .orElse(position);
    }
  }

  /**
   * The delivered points of one range of times.
   *
   * @param kept the set that {@code points} has
   */
  public record Part(FreeablePoints points, KeptSeries kept) {}

  /**
   * Applies the rules. Performs no I/O itself.
   *
   * @param image must have been read after the positions, because a series is quarantined before a
   *     position passes it
   * @param nowMs the system clock
   */
  public static DeliveredPoints of(
      RegionImage image,
      String database,
      List<Pipe> pipes,
      Function<SealedFile, List<SeriesKey>> seriesOf,
      long nowMs,
      TimePrecision precision) {
    long upTo = pipes.stream().mapToLong(pipe -> pipe.deliveredTo(image)).min().orElse(0);
    Optional<FreeingObstacle> owed =
        blame(pipes, pipe -> owesHistory(pipe, image, database), Cause.UNSENT);
    if (owed.isPresent() || image.dropped()) {
      return new DeliveredPoints(upTo, List.of(), owed.orElse(Cause.UNSELECTED.of("")));
    }
    List<Pipe> vouching = pipes.stream().filter(Pipe::vouches).toList();
    List<ReceiverCopy> copies =
        vouching.stream().flatMap(pipe -> ReceiverCopy.of(pipe, image, nowMs, precision)).toList();
    Set<SeriesKey> received = copies.isEmpty() ? Set.of() : received(image, pipes, seriesOf);
    List<Part> parts =
        widest(copies, database).stream()
            .collect(Collectors.groupingBy(copy -> copy.selection().times()))
            .values()
            .stream()
            .map(group -> part(group, image, database, pipes, received))
            .sorted(
                Comparator.comparingLong((Part part) -> part.points.times().first())
                    .thenComparingLong(part -> part.points.times().last()))
            .toList();
    return new DeliveredPoints(upTo, parts, obstacle(image, pipes, upTo, nowMs, precision));
  }

  /** Joins copies that have the same times, so that their files can go without a rewrite. */
  private static Part part(
      List<ReceiverCopy> copies,
      RegionImage image,
      String database,
      List<Pipe> pipes,
      Set<SeriesKey> received) {
    Set<SeriesKey> staying = new HashSet<>(received);
    if (copies.stream().anyMatch(copy -> copy.devices().isPresent())) {
      staying.addAll(seriesOutside(copies, image));
    }
    var kept =
        new KeptSeries(
            staying, pipes.stream().map(pipe -> image.quarantine().of(pipe.number)).toList());
    var selection =
        new PipeSelection(
            copies.stream().flatMap(copy -> copy.selection().patterns().stream()).toList(),
            copies.get(0).selection().times());
    return new Part(
        new FreeablePoints(
                selection.includesDatabase(database) ? PipeSelection.ALL : selection, kept)
            .within(selection.times()),
        kept);
  }

  private static List<SeriesKey> seriesOutside(List<ReceiverCopy> copies, RegionImage image) {
    List<SeriesKey> outside = new ArrayList<>();
    image
        .schema()
        .forEach(
            (device, schema) ->
                schema.specs().keySet().forEach(name -> outside.add(new SeriesKey(device, name))));
    for (ReceiverCopy copy : copies) {
      PatternSet selected = copy.selection().series();
      outside.removeIf(key -> copy.hasDevice(key.device()) && selected.matches(key.path()));
    }
    return outside;
  }

  /**
   * A pipe passes the receiver's own points without sending them, and the receiver may free them.
   */
  private static Set<SeriesKey> received(
      RegionImage image, List<Pipe> pipes, Function<SealedFile, List<SeriesKey>> seriesOf) {
    return image.files().stream()
        .filter(
            file ->
                pipes.stream()
                    .flatMap(pipe -> pipe.receiver.stream())
                    .anyMatch(file.route()::passes))
        .filter(file -> cameThroughAPipe(file, image))
        .flatMap(file -> seriesOf.apply(file).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Returns the points of a part after the times of each corrupt file that cannot go as a whole,
   * because such a file cannot be rewritten.
   */
  public FreeablePoints sparing(Part part, List<SealedFile> corrupt, TimeRange past) {
    List<SealedFile> delivered = corrupt.stream().filter(file -> file.end() <= upTo).toList();
    return delivered.stream().allMatch(part.points.within(past)::includeAllOf)
        ? part.points
        : part.points.within(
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
    long position = pipe.deliveredTo(image);
    List<SelectionStep> steps = image.quarantine().selectionSteps(pipe.number);
    int delivered =
        SelectionHistory.revisionOf(
            steps.stream().filter(step -> step.index() <= position).toList());
    return SelectionHistory.revisionOf(steps) > pipe.scope.revision()
        || IntStream.range(delivered, pipe.scope.revision())
            .anyMatch(
                revision ->
                    !pipe.scope
                        .selectionOf(revision)
                        .includesPointsOf(pipe.scope.selectionOf(revision + 1), database))
        || image.quarantine().stepIndexes(pipe.number).higher(position) != null;
  }

  /** Omits the copies that lie within another one. */
  private static List<ReceiverCopy> widest(List<ReceiverCopy> copies, String database) {
    return copies.stream()
        .filter(
            copy ->
                copies.stream()
                    .noneMatch(
                        other -> other.includes(copy, database) && !copy.includes(other, database)))
        .toList();
  }

  private static FreeingObstacle obstacle(
      RegionImage image, List<Pipe> pipes, long upTo, long nowMs, TimePrecision precision) {
    if (2 * bytesOf(image, file -> file.end() > upTo) > bytesOf(image, file -> true)) {
      List<Pipe> slowest = pipes.stream().filter(pipe -> pipe.deliveredTo(image) == upTo).toList();
      return blame(slowest, pipe -> upTo < pipe.position, Cause.DENIED)
          .or(() -> blame(slowest, pipe -> true, Cause.UNSENT))
          .orElse(Cause.UNSELECTED.of(""));
    }
    List<Pipe> freeing = pipes.stream().filter(pipe -> pipe.frees != FreeDelivered.FALSE).toList();
    return blame(freeing, pipe -> !pipe.vouches(), Cause.UNCONFIRMED)
        .or(() -> blame(freeing, pipe -> lacksSent(pipe, image, nowMs, precision), Cause.EXPIRED))
        .or(
            () ->
                blame(
                    pipes,
                    pipe -> image.quarantine().of(pipe.number).heldCount() > 0,
                    Cause.QUARANTINED))
        .orElse(Cause.UNSELECTED.of(""));
  }

  /** Returns whether files have times that a pipe has sent and that its receiver no longer has. */
  private static boolean lacksSent(
      Pipe pipe, RegionImage image, long nowMs, TimePrecision precision) {
    TimeSet sent =
        new TimeSet(image.files().stream().map(SealedFile::times).toList())
            .intersect(ReceiverCopy.sentTimes(pipe, image));
    List<TimeSet> kept =
        ReceiverCopy.of(pipe, image, nowMs, precision)
            .map(copy -> TimeSet.of(copy.selection().times()))
            .toList();
    return !sent.isEmpty()
        && (kept.isEmpty() || kept.stream().anyMatch(times -> !sent.minus(times).isEmpty()));
  }

  private static long bytesOf(RegionImage image, Predicate<SealedFile> files) {
    return image.files().stream().filter(files).mapToLong(SealedFile::lengthBytes).sum();
  }

  private static Optional<FreeingObstacle> blame(
      List<Pipe> pipes, Predicate<Pipe> condition, Cause cause) {
    return pipes.stream().filter(condition).findFirst().map(pipe -> cause.of(pipe.name));
  }
}
