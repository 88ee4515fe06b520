package io.sluice.storage.region;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a region remembers of points that it no longer has (ADR 102). A log entry of the same form
 * adds to it. Every part has a fixed limit.
 *
 * @param freed by ascending end
 * @param losses oldest first
 * @param replaced delivered points that an edit has replaced, and that a merge has then removed
 * @param passed those of an entry replace the earlier ones, unless it has none
 */
public record Removals(
    List<FreedRange> freed, List<Loss> losses, Fingerprints replaced, List<PassedRange> passed) {
  public static final Removals NONE = of(List.of(), Fingerprints.NONE);

  private static final int FREED_MAX = 256;
  private static final int LOSSES_MAX = 256;

  public Removals {
    freed = List.copyOf(freed);
    losses = List.copyOf(losses);
    passed = List.copyOf(passed);
  }

  public static Removals of(List<FreedRange> freed, Fingerprints replaced) {
    return new Removals(thinned(freed.stream()), List.of(), replaced, List.of());
  }

  public static Removals of(Loss loss) {
    return new Removals(List.of(), List.of(loss), Fingerprints.NONE, List.of());
  }

  public static Removals ofPassed(List<PassedRange> passed) {
    return new Removals(List.of(), List.of(), Fingerprints.NONE, passed);
  }

  /**
   * Returns the index up to which a receiver at a position lacks nothing that dropped pipes have
   * passed.
   */
  public long completeTo(long position) {
    return passed.stream()
        .filter(range -> position < range.sentAt())
        .mapToLong(PassedRange::after)
        .reduce(position, Math::min);
  }

  public boolean has(Loss loss) {
    return losses.stream().anyMatch(known -> known.includes(loss));
  }

  /** Returns the losses of the region's own points. */
  public Stream<Loss> ownLosses() {
    return losses.stream().filter(loss -> loss.pipe() == Loss.HERE);
  }

  public Removals with(Removals added) {
    List<Loss> all =
        Stream.concat(losses.stream(), added.losses.stream().filter(loss -> !has(loss))).toList();
    return new Removals(
        thinned(Stream.concat(freed.stream(), added.freed.stream())),
        all.subList(Math.max(0, all.size() - LOSSES_MAX), all.size()),
        replaced.with(added.replaced),
        added.passed.isEmpty() ? passed : added.passed);
  }

  /**
   * Joins neighbors so that the length of a range grows with its age. A restore usually needs the
   * recent ones.
   */
  private static List<FreedRange> thinned(Stream<FreedRange> ranges) {
    List<FreedRange> all =
        new ArrayList<>(
            ranges.distinct().sorted(Comparator.comparingLong(FreedRange::last)).toList());
    while (all.size() > FREED_MAX) {
      long newest = all.get(all.size() - 1).last();
      int best =
          IntStream.range(1, all.size())
              .boxed()
              .min(
                  Comparator.comparing(
                          (Integer i) -> !all.get(i - 1).pipes().equals(all.get(i).pipes()))
                      .thenComparingDouble(
                          i ->
                              (all.get(i).last() - all.get(i - 1).after())
                                  / (newest - all.get(i).last() + 1.0)))
              .orElseThrow();
      all.set(best - 1, all.get(best - 1).joinedWith(all.remove(best)));
    }
    return all;
  }
}
