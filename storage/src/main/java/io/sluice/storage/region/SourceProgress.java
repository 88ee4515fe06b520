package io.sluice.storage.region;

import io.sluice.common.sync.Source;
import java.util.Optional;

/**
 * How far a source has come in a region, across all its pipes (ADR 74). Unlike an applied position,
 * it does not go back when a pipe sends history again.
 *
 * @param trackedAt deletions before this index of the region's log may concern the source without
 *     having its mark
 * @param deliveredTo the highest index in the sender's log of a changeset with points or a deletion
 * @param rewoundAt the index in this region's log at which the sender was last found restored, or 0
 * @param rewoundTo the last index that the restored sender had kept
 * @param settlement which of the source's rows it may send again
 */
public record SourceProgress(
    Source source,
    long trackedAt,
    long deliveredTo,
    long rewoundAt,
    long rewoundTo,
    Settlement settlement) {
  /** Returns the progress after the changeset with this end is loaded at an index. */
  public SourceProgress after(long index, long end) {
    return new SourceProgress(
        source,
        trackedAt,
        Math.max(deliveredTo, end),
        rewoundAt,
        rewoundTo,
        settlement.loaded(index));
  }

  /** Returns the progress after the entry at an index has settled the sender's log this far. */
  public SourceProgress settled(long index, long settledTo) {
    return new SourceProgress(
        source,
        trackedAt,
        deliveredTo,
        rewoundAt,
        rewoundTo,
        settlement.settled(index, settledTo, deliveredTo));
  }

  /** Returns the progress of a sender that has lost its log after {@code keptTo}. */
  public SourceProgress rewound(long index, long keptTo) {
    return new SourceProgress(source, trackedAt, keptTo, index, keptTo, settlement);
  }

  /** Returns the mark for a deletion that is applied now. */
  public Mark mark(boolean late) {
    return new Mark(source, deliveredTo, late);
  }

  /** Returns a deletion's mark of this source as it relates to the sender's present log. */
  public Optional<Mark> markOf(RegionView.Hidden deletion) {
    long keptTo = deletion.atIndex() < rewoundAt ? rewoundTo : Long.MAX_VALUE;
    return deletion.marks().stream()
        .filter(mark -> mark.source().equals(source))
        .findFirst()
        .map(
            mark ->
                mark.index() <= keptTo ? mark : new Mark(source, keptTo, /* outOfOrder= */ true));
  }

  /**
   * How far a source had come when a deletion was applied.
   *
   * @param index in the sender's log
   * @param outOfOrder whether a deletion of the source may have removed points that the sender
   *     still has, because it arrived late or a restore has undone it
   */
  public record Mark(Source source, long index, boolean outOfOrder) {}
}
