package io.sluice.storage.region;

import io.sluice.storage.point.SeriesKey;

/**
 * A series that one pipe has quarantined: its receiver refused it.
 *
 * @param sinceIndex ranges that end here or later are sent without it
 * @param rejoinIndex ranges that end here or later are sent with it again, and before them a
 *     changeset of its own that ends here and has all of it; 0 while nobody has asked for that
 * @param sinceMs when it was refused, epoch milliseconds
 * @param reason the receiver's explanation, or {@link #NO_ROOM}
 * @param discardedTo the operator has given up the points that were deleted up to this log index; 0
 *     for none
 */
public record QuarantinedSeries(
    SeriesKey key,
    long sinceIndex,
    long rejoinIndex,
    long sinceMs,
    String reason,
    long discardedTo) {
  /** The reason of a series that has no conflict, but for which the receiver had no room. */
  public static final String NO_ROOM = "";

  /** Creates a series of which nothing was given up. */
  public QuarantinedSeries(
      SeriesKey key, long sinceIndex, long rejoinIndex, long sinceMs, String reason) {
    this(key, sinceIndex, rejoinIndex, sinceMs, reason, 0);
  }

  /** Returns whether it was omitted for a conflict, and not for lack of room. */
  public boolean conflicted() {
    return !reason.equals(NO_ROOM);
  }

  /** Returns whether the pipe releases it automatically when the receiver has room. */
  public boolean waits() {
    return held() && !conflicted();
  }

  /** Whether it is still left out, since nobody has released it. */
  public boolean held() {
    return rejoinIndex == 0;
  }

  /**
   * Returns the index up to which deletions apply to its omitted points.
   *
   * @param deletedUpTo the pipe applies the deletions up to this index to all files
   */
  public long deletedUpTo(long deletedUpTo) {
    return Math.max(deletedUpTo, discardedTo);
  }

  /** Whether the range that ends at {@code end} is sent without it. */
  public boolean leftOutOf(long end) {
    return end >= sinceIndex && (held() || end < rejoinIndex);
  }
}
