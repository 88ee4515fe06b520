package io.sluice.storage.region;

import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * What a source has delivered to a region, across all its pipes (ADR 74). Unlike an applied
 * position, it does not go back when a pipe sends history again.
 *
 * @param trackedAt deletions before this index of the region's log may concern the source without
 *     having its mark
 * @param deliveredTo the highest index in the sender's log of a changeset with points
 * @param times the span of these points' timestamps
 * @param rewoundAt the index in this region's log at which the sender was last found restored, or 0
 * @param rewoundTo the last index that the restored sender had kept
 */
public record SourceProgress(
    Source source,
    long trackedAt,
    long deliveredTo,
    TimeRange times,
    long rewoundAt,
    long rewoundTo) {

  /** Returns the progress after a changeset with points. */
  public SourceProgress after(long end, TimeRange points) {
    return new SourceProgress(
        source, trackedAt, Math.max(deliveredTo, end), times.span(points), rewoundAt, rewoundTo);
  }

  /** Returns the progress of a sender that has lost its log after {@code keptTo}. */
  public SourceProgress rewound(long index, long keptTo) {
    return new SourceProgress(source, trackedAt, keptTo, times, index, keptTo);
  }

  /** Returns the mark for a client's deletion. */
  public Mark mark() {
    return new Mark(source, deliveredTo, times);
  }

  /** Returns the marks for the source's deletion at index {@code end} of its log. */
  public List<Mark> marks(long end, List<TimeRange> refilled) {
    return refilled.stream()
        .map(range -> new Mark(source, Math.max(deliveredTo, end), range))
        .toList();
  }

  /** Returns a deletion's mark of this source, with an index that refers to its present log. */
  public Optional<Mark> markOf(RegionView.Hidden deletion) {
    long keptTo = deletion.atIndex() < rewoundAt ? rewoundTo : Long.MAX_VALUE;
    return deletion.marks().stream()
        .filter(mark -> mark.source().equals(source))
        .findFirst()
        .map(mark -> new Mark(mark.source(), Math.min(mark.index(), keptTo), mark.times()));
  }

  /**
   * How far a source had come when a deletion was applied.
   *
   * @param index in the sender's log
   * @param times for a client's deletion, the span of the timestamps that the source had delivered.
   *     The source's own deletion has a mark for each range in which it removed points that had
   *     arrived after a client's deletion, or one with an empty range.
   */
  public record Mark(Source source, long index, TimeRange times) {}
}
