package io.sluice.storage.region;

/**
 * Locates the rows that a source may send again together with new ones (ADR 74). The sender names
 * an index of its own log, which this record translates into the log of the receiving region.
 *
 * @param settledAt the rows that were loaded up to this index of the region's log are settled
 * @param loadedAt no changeset of the source was loaded after this index
 * @param nextIndex the index in the sender's log at which {@code nextAt} becomes settled
 * @param nextAt the region's log index at which the source had been delivered to {@code nextIndex}
 */
public record Settlement(long settledAt, long loadedAt, long nextIndex, long nextAt) {
  /** The state of a source whose sender does not settle its rows. */
  public static final Settlement NONE = new Settlement(0, 0, 0, 0);

  /** Returns whether a file of the source can have unsettled rows. */
  public boolean mayRepeat(SealedFile file) {
    return Math.max(settledAt, file.start()) < Math.min(loadedAt, file.end());
  }

  Settlement loaded(long index) {
    return equals(NONE) ? NONE : new Settlement(settledAt, index, nextIndex, nextAt);
  }

  /**
   * Returns the state after the sender has settled its log up to {@code settledTo}. A sender that
   * streams has usually delivered more by then, so its rows become settled one report later.
   *
   * @param index the present index of the region's log
   * @param settledTo Long.MAX_VALUE if the sender does not settle its rows
   */
  Settlement settled(long index, long settledTo, long deliveredTo) {
    if (settledTo == Long.MAX_VALUE) {
      return NONE;
    }
    long lastLoad = equals(NONE) ? index : loadedAt;
    if (deliveredTo <= settledTo) {
      return new Settlement(index, lastLoad, deliveredTo, index);
    }
    return nextIndex <= settledTo ? new Settlement(nextAt, lastLoad, deliveredTo, index) : this;
  }
}
