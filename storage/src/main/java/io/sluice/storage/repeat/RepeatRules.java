package io.sluice.storage.repeat;

import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.Tombstones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which parts of a repeated changeset a region still applies. Performs no I/O.
 *
 * @param writtenAfter the changeset's content was written after this index of the sender's log
 * @param end the end of the changeset
 */
public record RepeatRules(SourceProgress progress, long writtenAfter, long end) {

  /** What becomes of one point. */
  public enum Verdict {
    APPLY,
    /** The region shows this value already. */
    PRESENT,
    /** A client or another sender has replaced or deleted the point. */
    EDITED
  }

  /** Returns whether this region can have received any of the changeset's points. */
  public boolean mayHavePoints() {
    return writtenAfter < progress.deliveredTo();
  }

  /**
   * Judges a point.
   *
   * @param visible the value that a query returns, or null
   * @param own the value if only the points of the changeset's sender counted, or null
   * @param deleted whether the timestamp is in {@link #deletedTimes}
   */
  public static Verdict verdict(Object sent, Object visible, Object own, boolean deleted) {
    if (visible == null) {
      return deleted ? Verdict.EDITED : Verdict.APPLY;
    }
    if (visible.equals(sent)) {
      return Verdict.PRESENT;
    }
    return visible.equals(own) ? Verdict.APPLY : Verdict.EDITED;
  }

  /**
   * Returns the times at which a client can have deleted points of this changeset. A deletion
   * without a time range must not discard rows that arrive for the first time.
   *
   * @param deletions those of one series, oldest first
   */
  public DeletedRanges deletedTimes(List<Hidden> deletions) {
    List<TimeRange> times = new ArrayList<>();
    for (Hidden deletion : deletions) {
      if (deletion.route().isHere()) {
        times.addAll(
            progress
                .markOf(deletion)
                .map(mark -> timesOf(deletion, mark, deletions))
                .orElseGet(() -> List.of(timesOfUnmarked(deletion, deletions))));
      }
    }
    return DeletedRanges.of(times);
  }

  /** A later deletion of the source relies on the resend of the refilled points that it removed. */
  private List<TimeRange> timesOf(Hidden deletion, SourceProgress.Mark mark, List<Hidden> all) {
    if (writtenAfter >= mark.index()) {
      return List.of();
    }
    List<TimeRange> refilled =
        all.stream()
            .filter(later -> later.atIndex() > deletion.atIndex() && !later.route().isHere())
            .flatMap(later -> later.marks().stream())
            .filter(later -> later.source().equals(progress.source()))
            .map(SourceProgress.Mark::times)
            .toList();
    return DeletedRanges.of(refilled).spared(deletion.range().intersect(mark.times()));
  }

  /** An older deletion counts only if nothing else explains why a delivered point is missing. */
  private TimeRange timesOfUnmarked(Hidden deletion, List<Hidden> all) {
    boolean alone =
        all.stream()
            .noneMatch(
                other ->
                    other.atIndex() > deletion.atIndex()
                        && !other.route().isHere()
                        && other.range().overlaps(deletion.range()));
    return alone && deletion.atIndex() < progress.trackedAt() && end <= progress.deliveredTo()
        ? deletion.range()
        : TimeRange.NONE;
  }

  /**
   * Returns a collector for the points that a late deletion removes although a client has deleted
   * their times before.
   *
   * @param deletions those of one series
   */
  public RefilledTimes refilledTimes(TimeRange late, List<Hidden> deletions) {
    return new RefilledTimes(
        deletions.stream()
            .filter(deletion -> deletion.route().isHere())
            .flatMap(
                deletion ->
                    progress
                        .markOf(deletion)
                        .map(mark -> mark.times().intersect(deletion.range()).intersect(late))
                        .stream())
            .filter(range -> !range.empty())
            .toList());
  }

  /** Returns a repeated deletion without the series to which the region has applied it. */
  public Deletion unapplied(LogEntry.LoadDeletion load, Tombstones tombstones) {
    List<Deletion.Device> devices = new ArrayList<>();
    for (Deletion.Device device : load.deletion().devices()) {
      List<String> names =
          device.measurements().stream()
              .filter(
                  name -> !isApplied(load, tombstones.get(new SeriesKey(device.device(), name))))
              .toList();
      if (!names.isEmpty()) {
        devices.add(new Deletion.Device(device.device(), names));
      }
    }
    return new Deletion(load.deletion().range(), load.deletion().series(), devices);
  }

  /** A later deletion of the same times may have replaced the record of this one. */
  private boolean isApplied(LogEntry.LoadDeletion load, List<Hidden> deletions) {
    return deletions != null
        && deletions.stream()
            .anyMatch(
                one ->
                    one.route().equals(load.route())
                        && one.range().contains(load.deletion().range())
                        && progress
                            .markOf(one)
                            .filter(mark -> writtenAfter < mark.index())
                            .isPresent());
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
