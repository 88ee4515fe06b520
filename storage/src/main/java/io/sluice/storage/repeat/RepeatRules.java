package io.sluice.storage.repeat;

import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.Tombstones;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Decides what a region applies of a changeset that may repeat earlier ones (ADR 74). A point is
 * omitted only if it is known to have arrived before, and a later change explains why the region
 * does not show it. Performs no I/O.
 */
public final class RepeatRules {
  private final SourceProgress progress;
  private final long writtenAfter;
  private final Route route;
  private final List<Function<String, TimeRange>> delivered;
  private final Fingerprints replaced;
  private final LongPredicate wasReplaced;

  /** What becomes of one point. */
  public enum Verdict {
    APPLY,
    /** The region shows this value already. */
    PRESENT,
    /** The point has been replaced or deleted since it arrived. */
    CHANGED
  }

  /**
   * The newest values that a region has at one timestamp. Null stands for none.
   *
   * @param any of all writers
   * @param own of the changeset's sender
   */
  public record Values(Object any, Object own) {}

  /** Creates the rules for a changeset of a source that the region tracks. */
  public RepeatRules(RegionImage image, LogEntry.LoadChangeset load, Overlap overlap) {
    this.progress = image.sourceProgress().get(load.source());
    this.writtenAfter = overlap.writtenAfter();
    this.route = load.via().then(load.source().clusterId());
    this.delivered = overlap.delivered().stream().map(Coverage::times).toList();
    this.replaced = overlap.repeats() ? image.removals().replaced() : Fingerprints.NONE;
    this.wasReplaced = replaced.lookup();
  }

  /** Returns whether this region can have received any of the changeset's points. */
  public boolean mayHavePoints() {
    return writtenAfter < progress.deliveredTo();
  }

  /** Returns whether the changeset's sender has brought the points of a route. */
  public boolean isOwn(Route stored) {
    return stored.broughtBy(progress.source().clusterId());
  }

  /**
   * The rule for the points of one series.
   *
   * @param covered the times at which a pipe is known to have delivered the changeset's points
   * @param deleted the times whose last deletion was a client's, and may have followed these points
   * @param withdrawn the times at which the sender has deleted points here that it still has
   * @param restored whether the region has changes that the sender has lost
   * @param merged accepts the time and value of a delivered point that an edit and a merge have
   *     removed
   */
  public record Series(
      DeletedRanges covered,
      DeletedRanges deleted,
      DeletedRanges withdrawn,
      boolean restored,
      BiPredicate<Long, Object> merged) {
    /**
     * Judges a point.
     *
     * @param stored like {@code visible}, with the deleted values that no merge has removed yet
     */
    public Verdict verdict(long time, Object sent, Values visible, Values stored) {
      if (sent.equals(visible.any())) {
        return Verdict.PRESENT;
      }
      var point = new TimeRange(time, time);
      boolean recorded = covered.touch(point);
      boolean hasCopy =
          sent.equals(stored.own())
              || ((visible.any() != null || deleted.touch(point)) && merged.test(time, sent));
      boolean changed;
      if (visible.any() == null) {
        changed = (recorded || hasCopy) && deleted.touch(point);
      } else if (visible.any().equals(visible.own())) {
        changed = recorded && restored;
      } else {
        // Another writer's value is the newer one, unless the sender's deletion has uncovered it.
        changed = (recorded && !withdrawn.touch(point)) || (hasCopy && !sent.equals(stored.any()));
      }
      return changed ? Verdict.CHANGED : Verdict.APPLY;
    }
  }

  /** Returns the rule for a series with these deletions, oldest first. */
  public Series of(SeriesKey series, List<Hidden> deletions) {
    List<TimeRange> deleted = new ArrayList<>();
    List<TimeRange> withdrawn = new ArrayList<>();
    for (Hidden deletion : deletions) {
      if (deletion.route().isHere()) {
        if (markAfterContent(deletion).isPresent() || deletion.atIndex() < progress.trackedAt()) {
          deleted.add(deletion.range());
          withdrawn = without(withdrawn, deletion.range());
        }
      } else if (deletion.hides(0, route)) {
        deleted = without(deleted, deletion.range());
        if (markAfterContent(deletion).filter(SourceProgress.Mark::outOfOrder).isPresent()) {
          withdrawn.add(deletion.range());
        }
      }
    }
    return new Series(
        DeletedRanges.of(delivered.stream().map(times -> times.apply(series.path())).toList()),
        DeletedRanges.of(deleted),
        DeletedRanges.of(withdrawn),
        progress.rewoundAt() > 0,
        (time, value) ->
            replaced.size() > 0
                && wasReplaced.test(
                    Fingerprints.of(progress.source().clusterId(), series, time, value)));
  }

  private static List<TimeRange> without(List<TimeRange> ranges, TimeRange removed) {
    DeletedRanges hole = DeletedRanges.of(List.of(removed));
    return ranges.stream()
        .flatMap(range -> hole.spared(range).stream())
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Returns a deletion's mark if the source had reached the changeset's content by then. */
  private Optional<SourceProgress.Mark> markAfterContent(Hidden deletion) {
    return progress.markOf(deletion).filter(mark -> writtenAfter < mark.index());
  }

  /**
   * Returns the parts of a repeated deletion that are still to be applied. Where a client has
   * deleted since, its work is done: any point there has arrived later and must stay.
   */
  public List<Deletion> unapplied(Deletion deletion, Tombstones tombstones) {
    Map<TimeRange, Map<String, List<String>>> parts = new LinkedHashMap<>();
    for (Deletion.Device device : deletion.devices()) {
      for (String name : device.measurements()) {
        List<Hidden> known =
            Objects.requireNonNullElse(
                tombstones.get(new SeriesKey(device.device(), name)), List.of());
        DeletedRanges applied = deletedSince(known, route);
        for (TimeRange times : deletedSince(known, Route.HERE).spared(deletion.range())) {
          if (!applied.cover(times)) {
            parts
                .computeIfAbsent(times, any -> new LinkedHashMap<>())
                .computeIfAbsent(device.device(), any -> new ArrayList<>())
                .add(name);
          }
        }
      }
    }
    List<Deletion> rest = new ArrayList<>();
    parts.forEach(
        (times, devices) ->
            rest.add(
                deletion
                    .within(times)
                    .with(
                        devices.entrySet().stream()
                            .map(one -> new Deletion.Device(one.getKey(), one.getValue()))
                            .toList())));
    return rest;
  }

  private DeletedRanges deletedSince(List<Hidden> deletions, Route by) {
    return DeletedRanges.of(
        deletions.stream()
            .filter(one -> one.route().equals(by) && markAfterContent(one).isPresent())
            .map(Hidden::range)
            .toList());
  }

  /** Returns the entry that must precede a changeset of a new or restored source. */
  public static Optional<LogEntry.TrackSource> tracking(
      RegionImage image, Source source, Overlap overlap) {
    SourceProgress known = image.sourceProgress().get(source);
    if (known != null && known.deliveredTo() <= overlap.deliveredTo()) {
      return Optional.empty();
    }
    TimeRange times =
        image.files().stream()
            .filter(file -> file.route().broughtBy(source.clusterId()))
            .map(SealedFile::times)
            .reduce(TimeRange.NONE, TimeRange::span);
    return Optional.of(new LogEntry.TrackSource(source, overlap.deliveredTo(), times));
  }
}
