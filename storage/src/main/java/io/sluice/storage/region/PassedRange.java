package io.sluice.storage.region;

/**
 * Points that a dropped pipe had passed without sending them, in a gap or in quarantine.
 *
 * @param after they were written after this log index
 * @param last and up to this one
 * @param sentAt a receiver has them from this position on; {@link #UNSENT} if none has
 */
public record PassedRange(long after, long last, long sentAt) {
  public static final long UNSENT = Long.MAX_VALUE;

  /** Returns whether this leaves a receiver at a position without points of a range. */
  public boolean affects(FreedRange range, long position) {
    return position < sentAt && after < range.last() && range.after() < last;
  }
}
