package io.sluice.storage.change;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.image.RegionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the series of one region have lost rows.
 *
 * @param position up to which deletions are included
 * @param lastDeletion the index of the region's newest deletion, or 0
 * @param expired what TTLs have removed
 * @param drops the files that {@code drop_oldest} has removed, as cleanups, and the rows that a
 *     repair or a fetch has left out, as resets. They concern all series.
 * @param deletions oldest first, also of series that no longer exist
 */
public record RemovalHistory(
    LogPosition position,
    long lastDeletion,
    ExpiredPoints expired,
    List<DeletionEffect> drops,
    Map<SeriesKey, List<Entry>> deletions) {
  /**
   * What to list.
   *
   * @param after the caller has processed the deletions up to this position
   * @param knownDeletion no deletions are listed if this is still the index of the newest one
   */
  public record Query(List<PathPattern> patterns, LogPosition after, long knownDeletion) {}

  /**
   * One deletion. Corrections are listed only while they are new.
   *
   * @param isNew whether the log contains the query's position, and the deletion after it
   * @param series whether the series itself was deleted
   */
  public record Entry(long index, boolean isNew, boolean series, DeletionEffect effect) {}

  /** Answers a query. */
  public static RemovalHistory of(RegionImage image, ExpiredPoints expired, Query query) {
    long newAfter =
        query.after().isIn(image.epochs(), image.index()) ? query.after().index() : Long.MAX_VALUE;
    Map<SeriesKey, List<Entry>> deletions = new HashMap<>();
    if (image.lastDeletion() != query.knownDeletion() && !query.patterns().isEmpty()) {
      var patterns = new PatternSet(query.patterns());
      Map<List<RegionView.Hidden>, List<Entry>> shared = new HashMap<>();
      image
          .hidden()
          .forEach(
              (series, history) -> {
                List<Entry> entries =
                    shared.computeIfAbsent(history, absent -> entries(history, newAfter));
                if (!entries.isEmpty()
                    && (patterns.matches(series.path())
                        || aliasPath(image, series).filter(patterns::matches).isPresent())) {
                  deletions.put(series, entries);
                }
              });
    }
    return new RemovalHistory(
        new LogPosition(image.index(), image.epochs().numberAt(image.index())),
        image.lastDeletion(),
        expired,
        Stream.concat(
                image.unsentDrops().stream()
                    .map(drop -> DeletionEffect.Kind.CLEANUP.over(drop.times()).at(drop.atMs())),
                leftOut(image))
            .toList(),
        deletions);
  }

  private static Stream<DeletionEffect> leftOut(RegionImage image) {
    long from = image.removals().fetchedFrom();
    boolean beginsWithFetch =
        from != Long.MAX_VALUE
            && image.files().stream().allMatch(file -> file.times().first() >= from);
    return Stream.concat(
        image
            .removals()
            .ownLosses()
            .map(loss -> DeletionEffect.Kind.RESET.over(loss.times()).at(loss.atMs())),
        beginsWithFetch
            ? Stream.of(DeletionEffect.Kind.RESET.over(new TimeRange(from - 1, from - 1)))
            : Stream.empty());
  }

  private static Optional<String> aliasPath(RegionImage image, SeriesKey series) {
    return image
        .series(series)
        .map(info -> info.properties().alias())
        .map(alias -> series.device() + "." + alias);
  }

  private static List<Entry> entries(List<RegionView.Hidden> history, long newAfter) {
    return history.stream()
        .map(
            one ->
                new Entry(
                    one.atIndex(),
                    one.atIndex() > newAfter,
                    one.series(),
                    // Version 0.2.0 has stored deletions of series with a limited range.
                    one.series() && !one.effect().isDated()
                        ? DeletionEffect.Kind.RESET.over(one.range())
                        : one.effect()))
        .filter(entry -> entry.isNew() || entry.effect().kind() != DeletionEffect.Kind.CORRECTION)
        .toList();
  }

  /** Completes an answer that has omitted the deletions of an earlier one. */
  public RemovalHistory since(RemovalHistory known) {
    return lastDeletion == known.lastDeletion
        ? new RemovalHistory(position, lastDeletion, expired, drops, known.deletions)
        : this;
  }
}
