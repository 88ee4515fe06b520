package io.sluice.storage.region.compact;

import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the points that a merge or a removal takes from the files for good. Performs no I/O. */
public final class FreedRanges {
  private final RegionImage image;
  private final List<Pipe> pipes;
  private final Function<SealedFile, Optional<TsFileCutter.Contents>> contents;

  /**
   * A pipe that selects the region's database.
   *
   * @param deletions whether it sends deletions, so that its receiver never needs deleted points
   * @param checkpointedTo the receiver's source checkpoint lacks nothing up to this log index
   */
  public record Pipe(
      long number, PipeSelection selection, boolean deletions, long checkpointedTo) {}

  /**
   * Creates the search in a region.
   *
   * @param contents reads the index of a file; empty if it is corrupt
   */
  public FreedRanges(
      RegionImage image,
      List<Pipe> pipes,
      Function<SealedFile, Optional<TsFileCutter.Contents>> contents) {
    this.image = image;
    this.pipes = pipes;
    this.contents = contents;
  }

  /**
   * Returns what versions before 0.6.0 have freed, until the region has a record of its own.
   *
   * @param pipes those that have always selected the database
   */
  public static List<FreedRange> unrecorded(
      RegionImage image, ExpiredPoints expired, long lastExpiredIndex, List<Long> pipes) {
    if (!image.removals().freed().isEmpty()) {
      return List.of();
    }
    List<FreedRange> freed = new ArrayList<>();
    if (lastExpiredIndex > 0) {
      List<Long> older =
          pipes.stream()
              .filter(
                  pipe ->
                      image.baselines().getOrDefault(pipe, Baseline.NONE).index()
                          < lastExpiredIndex)
              .toList();
      freed.add(
          new FreedRange(0, lastExpiredIndex, TimeRange.before(expired.ofAny()), older, false));
    }
    image.unsentDrops().stream()
        .filter(drop -> drop.bytes() == 0 && !drop.times().empty())
        .forEach(
            drop ->
                freed.add(
                    new FreedRange(drop.after(), drop.last(), drop.times(), drop.pipes(), false)));
    return List.copyOf(freed);
  }

  /**
   * Returns one range for each file that loses points, and one for each later step that has carried
   * them.
   */
  public List<FreedRange> of(LogEntry.FileOrder order) {
    return image.files().stream()
        .filter(file -> order.covers(file.end()))
        .map(file -> of(order, file))
        .flatMap(
            range ->
                Stream.concat(
                    Stream.of(range),
                    range.pipes().stream().flatMap(pipe -> stepsWith(range, pipe))))
        .filter(range -> !range.times().empty())
        .toList();
  }

  private FreedRange of(LogEntry.FileOrder order, SealedFile file) {
    if (order instanceof LogEntry.DropUnsent unsent) {
      // For the other pipes, the order itself records the loss.
      return freed(
          file,
          file.times(),
          pipe -> !unsent.drop().concerns(pipe.number) && selects(pipe, file, key -> true));
    } else if (order instanceof LogEntry.ExpiryOfPoints expiry) {
      return freed(
          file,
          file.times().intersect(expiry.times()),
          pipe -> selects(pipe, file, expiry.series()));
    }
    return deleted(
        file,
        order instanceof LogEntry.Compact merge
            ? merge.deletionsUpTo(Long.MAX_VALUE)
            : Long.MAX_VALUE);
  }

  /** Backfills, rejoins and resends deliver old points at a later log index. */
  private Stream<FreedRange> stepsWith(FreedRange range, long pipe) {
    Map<Long, TimeRange> steps = new TreeMap<>();
    image.quarantine().selectionSteps(pipe).stream()
        .filter(step -> !step.isDeletion())
        .forEach(step -> steps.put(step.index(), step.times()));
    image.quarantine().of(pipe).releases().entrySet().stream()
        .filter(release -> release.getValue() <= range.last())
        .forEach(release -> steps.put(release.getKey(), TimeRange.ALL));
    image
        .quarantine()
        .resends(pipe)
        .forEach(
            resend ->
                resend
                    .parts()
                    .forEach(part -> steps.merge(resend.index(), part.times(), TimeRange::span)));
    return steps.keySet().stream()
        .filter(index -> index > range.last())
        .map(
            index ->
                new FreedRange(
                    index - 1,
                    index,
                    range.times().intersect(steps.get(index)),
                    List.of(pipe),
                    false));
  }

  private FreedRange deleted(SealedFile file, long upTo) {
    Map<SeriesKey, TimeRange> deleted = new HashMap<>();
    if (!pipes.stream().allMatch(Pipe::deletions) && file.end() < image.lastDeletion()) {
      for (SeriesInfo series :
          contents.apply(file).map(TsFileCutter.Contents::series).orElse(List.of())) {
        Stream.ofNullable(image.hidden().get(series.key()))
            .flatMap(List::stream)
            .filter(
                one ->
                    one.atIndex() <= upTo
                        && one.hides(file.end(), file.route())
                        && one.range().overlaps(file.times()))
            .forEach(
                one ->
                    deleted.merge(
                        series.key(), one.range().intersect(file.times()), TimeRange::span));
      }
    }
    return freed(
        file,
        deleted.values().stream().reduce(TimeRange.NONE, TimeRange::span),
        pipe -> !pipe.deletions && selectsAny(pipe, deleted.keySet().stream()));
  }

  private boolean selects(Pipe pipe, SealedFile file, Predicate<SeriesKey> removed) {
    return pipe.selection.patterns().equals(PipeSelection.ALL.patterns())
        || contents
            .apply(file)
            .map(
                index ->
                    selectsAny(pipe, index.series().stream().map(SeriesInfo::key).filter(removed)))
            .orElse(true);
  }

  private static boolean selectsAny(Pipe pipe, Stream<SeriesKey> series) {
    return series.map(SeriesKey::path).anyMatch(pipe.selection.series()::matches);
  }

  private FreedRange freed(SealedFile file, TimeRange times, Predicate<Pipe> hasDelivered) {
    List<Pipe> delivering =
        pipes.stream()
            .filter(pipe -> pipe.selection.times().overlaps(times))
            .filter(hasDelivered)
            .toList();
    return new FreedRange(
        file.start(),
        file.end(),
        times,
        delivering.stream().map(Pipe::number).toList(),
        delivering.stream().allMatch(pipe -> file.end() <= pipe.checkpointedTo));
  }
}
