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
 */
public record QuarantinedSeries(
    SeriesKey key, long sinceIndex, long rejoinIndex, long sinceMs, String reason) {
  /** The reason of a series that has no conflict, but for which the receiver had no room. */
  public static final String NO_ROOM = "";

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

  /** Whether the range that ends at {@code end} is sent without it. */
  public boolean leftOutOf(long end) {
    return end >= sinceIndex && (held() || end < rejoinIndex);
  }
}
