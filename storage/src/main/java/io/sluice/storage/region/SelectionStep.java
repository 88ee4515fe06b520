package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;

/**
 * One step by which a pipe moves a region to a changed selection (ADR 48). The first step of a
 * revision is the switch. Each later one is a changeset for the points that the revision adds.
 *
 * @param index the log index of the step, at which its changeset ends; 0 while it is only planned
 * @param revision the revision of the pipe's selection
 * @param deletionIndex the log index of the deletion that the step repeats; 0 if it sends rows
 * @param times the timestamps that the step covers; empty for the switch
 */
public record SelectionStep(long index, int revision, long deletionIndex, TimeRange times) {
  /** Returns the step after which ranges are sent with a revision's selection. */
  public static SelectionStep switchTo(int revision) {
    return new SelectionStep(0, revision, 0, TimeRange.NONE);
  }

  /** Returns whether this is the first step of its revision. */
  public boolean isSwitch() {
    return times.empty();
  }

  /** Returns whether the step repeats a deletion. */
  public boolean isDeletion() {
    return deletionIndex > 0;
  }

  /** Returns this step with its place in the log. */
  public SelectionStep at(long logIndex) {
    return new SelectionStep(logIndex, revision, deletionIndex, times);
  }
}
