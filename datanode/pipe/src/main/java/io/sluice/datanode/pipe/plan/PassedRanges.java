package io.sluice.datanode.pipe.plan;

import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.DroppedPipe;
import io.sluice.storage.region.PassedRange;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the {@link PassedRange}s of dropped pipes, from which {@link LossRules} knows what an
 * inherited position does not prove.
 */
public final class PassedRanges {

  private PassedRanges() {}

  /** Returns the entry to log before a region forgets a pipe, if any. */
  public static Optional<LogEntry> atDrop(RegionImage image, long pipe, long destination) {
    if (image.lastDataIndex() <= 0
        || image.removals().dropped().stream().anyMatch(known -> known.number() == pipe)) {
      return Optional.empty();
    }
    Baseline baseline = image.baselines().getOrDefault(pipe, Baseline.NONE);
    Stream<PassedRange> gaps =
        image.deferralsOf(pipe).gaps().stream()
            .filter(gap -> !gap.history())
            .flatMap(gap -> of(gap, image));
    Stream<PassedRange> quarantined =
        image
            .quarantine()
            .of(pipe)
            .held()
            .map(series -> series.sinceIndex() - 1)
            .min(Long::compare)
            .map(after -> new PassedRange(after, image.index(), PassedRange.UNSENT))
            .stream();
    List<PassedRange> all =
        Stream.concat(image.removals().passed().stream(), Stream.concat(gaps, quarantined))
            .filter(one -> one.after() < one.last())
            .toList();
    var dropped =
        new DroppedPipe(pipe, destination, baseline.index(), baseline.firstUnexpiredTime());
    return Optional.of(new LogEntry.RecordRemovals(Removals.ofPipes(all, List.of(dropped))));
  }

  private static Stream<PassedRange> of(Gap gap, RegionImage image) {
    long repeatedTo = image.removals().completeTo(gap.repeatedTo());
    long last = Math.min(gap.upTo(), image.index());
    long done = Math.min(last, gap.completeTo(Long.MAX_VALUE));
    return Stream.of(
        new PassedRange(Math.max(gap.after(), repeatedTo), done, gap.lastIndex()),
        new PassedRange(Math.max(done, repeatedTo), last, PassedRange.UNSENT));
  }

  /** Returns the entry to log if a pipe has sent omitted points with its history. */
  public static Optional<LogEntry> atCheckpoint(RegionImage image, long pipe, long completeTo) {
    Baseline history = image.baselines().getOrDefault(pipe, Baseline.NONE);
    return completeTo < history.lastDataIndex()
        ? Optional.empty()
        : changeTo(
            image.removals().passed().stream()
                .map(
                    one ->
                        one.sentAt() > completeTo && one.after() < history.lastDataIndex()
                            ? new PassedRange(one.after(), one.last(), completeTo)
                            : one)
                .toList(),
            image);
  }

  private static Optional<LogEntry> changeTo(List<PassedRange> passed, RegionImage image) {
    return passed.equals(image.removals().passed())
        ? Optional.empty()
        : Optional.of(new LogEntry.RecordRemovals(Removals.ofPipes(passed, List.of())));
  }
}
