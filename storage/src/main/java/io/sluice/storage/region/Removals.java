package io.sluice.storage.region;

import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a region remembers of points that it no longer has (ADR 102). A log entry of the same form
 * adds to it. Every part has a fixed limit, or at most one element for each series.
 *
 * @param freed by ascending end
 * @param losses oldest first
 * @param replaced delivered points that an edit has replaced, and that a merge has then removed
 * @param passed those of an entry replace the earlier ones, unless it has none
 * @param dropped oldest first
 * @param fetchedFrom the earliest start of a fetch that has left earlier points at the receiver;
 *     Long.MAX_VALUE for none
 * @param outages by the series that had recorded them; those of an entry replace the earlier ones
 *     of their series
 */
public record Removals(
    List<FreedRange> freed,
    List<Loss> losses,
    Fingerprints replaced,
    List<PassedRange> passed,
    List<DroppedPipe> dropped,
    long fetchedFrom,
    Map<SeriesKey, RemovedOutages> outages) {
  public static final Removals NONE = of(List.of(), Fingerprints.NONE);

  private static final int KEPT_MAX = 256;

  public Removals {
    freed = List.copyOf(freed);
    losses = List.copyOf(losses);
    passed = List.copyOf(passed);
    dropped = List.copyOf(dropped);
    outages = Map.copyOf(outages);
  }

  /** Creates removals without outages. */
  public Removals(
      List<FreedRange> freed,
      List<Loss> losses,
      Fingerprints replaced,
      List<PassedRange> passed,
      List<DroppedPipe> dropped,
      long fetchedFrom) {
    this(freed, losses, replaced, passed, dropped, fetchedFrom, Map.of());
  }

  /** Replaces the outages. */
  public Removals withOutages(Map<SeriesKey, RemovedOutages> others) {
    return new Removals(freed, losses, replaced, passed, dropped, fetchedFrom, others);
  }

  public static Removals of(List<FreedRange> freed, Fingerprints replaced) {
    return new Removals(
        thinned(freed.stream()), List.of(), replaced, List.of(), List.of(), Long.MAX_VALUE);
  }

  public static Removals of(Loss loss) {
    return new Removals(
        List.of(), List.of(loss), Fingerprints.NONE, List.of(), List.of(), Long.MAX_VALUE);
  }

  public static Removals ofPipes(List<PassedRange> passed, List<DroppedPipe> dropped) {
    return new Removals(
        List.of(), List.of(), Fingerprints.NONE, latest(passed.stream()), dropped, Long.MAX_VALUE);
  }

  public static Removals ofFetchFrom(long time) {
    return new Removals(List.of(), List.of(), Fingerprints.NONE, List.of(), List.of(), time);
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

  /** Returns the losses of which no other record tells the operator. */
  public List<Loss> listedLosses() {
    return losses.stream().filter(loss -> loss.cause() != Loss.Cause.PASSED).toList();
  }

  /** Returns the losses of the region's own points. */
  public Stream<Loss> ownLosses() {
    return losses.stream().filter(loss -> loss.pipe() == Loss.HERE);
  }

  /**
   * Forgets which pipes have delivered the freed ranges. A receiver has no position for a new
   * sender, which does not mean that it has lost them.
   */
  public Removals forNewSender() {
    List<FreedRange> history =
        freed.stream()
            .map(one -> new FreedRange(one.after(), one.last(), one.times(), List.of(), false))
            .toList();
    return new Removals(history, losses, replaced, passed, List.of(), fetchedFrom, outages);
  }

  public RemovedOutages outagesOf(SeriesKey series) {
    return outages.getOrDefault(series, RemovedOutages.NONE);
  }

  /** Adds to these removals, and forgets the outages of series that no longer exist. */
  public Removals with(Removals added, Predicate<SeriesKey> exists) {
    Map<SeriesKey, RemovedOutages> both = new HashMap<>(outages);
    both.putAll(added.outages);
    both.values().removeIf(RemovedOutages.NONE::equals);
    both.keySet().removeIf(exists.negate());
    return new Removals(
        thinned(Stream.concat(freed.stream(), added.freed.stream())),
        latest(Stream.concat(losses.stream(), added.losses.stream().filter(loss -> !has(loss)))),
        replaced.with(added.replaced),
        added.passed.isEmpty() ? passed : added.passed,
        latest(Stream.concat(dropped.stream(), added.dropped.stream())),
        Math.min(fetchedFrom, added.fetchedFrom),
        both);
  }

  private static <T> List<T> latest(Stream<T> records) {
    List<T> all = records.distinct().toList();
    return all.subList(Math.max(0, all.size() - KEPT_MAX), all.size());
  }

  /**
   * Joins neighbors so that the length of a range grows with its age. A restore usually needs the
   * recent ones.
   */
  private static List<FreedRange> thinned(Stream<FreedRange> ranges) {
    List<FreedRange> all =
        new ArrayList<>(
            ranges.distinct().sorted(Comparator.comparingLong(FreedRange::last)).toList());
    while (all.size() > KEPT_MAX) {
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
