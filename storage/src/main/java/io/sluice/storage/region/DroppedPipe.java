package io.sluice.storage.region;

/**
 * A pipe whose duties pass to the next one with the same sink and prefix.
 *
 * @param destination a hash of its sink's name and its prefix
 * @param createdAfter the region's log index at its creation
 * @param firstTime earlier points had expired by then
 */
public record DroppedPipe(long number, long destination, long createdAfter, long firstTime) {
  /** Returns whether this pipe has delivered a range, or should have. */
  public boolean owed(FreedRange range) {
    return range.pipes().contains(number)
        || createdAfter < range.last()
        || firstTime <= range.times().last();
  }
}
