package io.sluice.datanode.collector.core;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is added to the times of a server.
 *
 * @param recent the present offset, followed by those that queued values may still need
 * @param changedAt when the present one was measured
 */
public record ClockOffsets(List<Long> recent, long changedAt) {
  public static final ClockOffsets NONE = new ClockOffsets(List.of(0L), Ticks.NONE);

  /** Clocks and timestamps count as right if they are this close. */
  public static final long TOLERANCE = 60 * Ticks.SECOND;

  private static final int RECENT_MAX = 4;

  public long present() {
    return recent.get(0);
  }

  /**
   * Applies a simultaneous reading of both clocks.
   *
   * @param edgeTime {@link Ticks#NONE} if that clock is not set
   * @param latest the time up to which values are stored
   */
  ClockOffsets measured(long serverTime, long edgeTime, long latest) {
    long difference = edgeTime - serverTime;
    long offset;
    if (edgeTime == Ticks.NONE) {
      // An offset from before a reset of the server's clock could lead into the stored points.
      offset = serverTime + present() >= latest - TOLERANCE ? present() : 0;
    } else if (Math.abs(difference - present()) <= TOLERANCE) {
      offset = present();
    } else {
      offset = Math.abs(difference) <= TOLERANCE ? 0 : difference;
    }
    return offset == present()
        ? this
        : new ClockOffsets(
            Stream.concat(Stream.of(offset), recent.stream()).distinct().limit(RECENT_MAX).toList(),
            serverTime + offset);
  }

  /** Forgets the earlier offsets when all values from before the change have arrived. */
  ClockOffsets confirmed(long time) {
    return recent.size() > 1 && time > changedAt + TOLERANCE
        ? new ClockOffsets(List.of(present()), changedAt)
        : this;
  }

  /** Returns the corrected time within bounds that is nearest to the expected one, or else NONE. */
  long correct(long time, long earliest, long latest, long expected) {
    long best = Ticks.NONE;
    for (int i = 0; i < recent.size() && time != Ticks.NONE; i++) {
      long corrected = time + recent.get(i);
      if (corrected >= earliest
          && corrected <= latest
          && (best == Ticks.NONE || Math.abs(corrected - expected) < Math.abs(best - expected))) {
        best = corrected;
      }
    }
    return best;
  }
}
