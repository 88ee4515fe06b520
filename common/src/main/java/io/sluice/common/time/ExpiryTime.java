package io.sluice.common.time;

import java.util.ArrayList;
import java.util.List;

/**
 * The time by which points expire, with the forward jumps that the clock has made.
 *
 * <p>A node cannot tell a clock that is wrong from a time in which it was switched off. A jump
 * therefore counts for a TTL only after the node has run for that TTL since. Every point from
 * before the jump has then expired by any clock, and the node has not stored more than one TTL of
 * new points.
 *
 * @param nowMs the time that includes all jumps, or {@link TrustedTime#UNKNOWN}
 * @param jumps the oldest comes first. Only the last one can be a step back.
 */
public record ExpiryTime(long nowMs, List<Jump> jumps) {
  public static final ExpiryTime UNKNOWN = at(TrustedTime.UNKNOWN);

  static final int JUMPS_MAX = 64;

  /** A correction can go back slightly further than the jumps, because clocks drift. */
  private static final long TOLERANCE_MS = 600_000;

  /**
   * A step of the clock, or a time in which the node did not run.
   *
   * @param ageMs for how long the node has run since
   */
  public record Jump(long sizeMs, long ageMs) {}

  public ExpiryTime {
    jumps = List.copyOf(jumps);
  }

  /** Returns the time of a clock that has never jumped. */
  public static ExpiryTime at(long nowMs) {
    return new ExpiryTime(nowMs, List.of());
  }

  public boolean isKnown() {
    return nowMs != TrustedTime.UNKNOWN;
  }

  /** Returns the time from which a TTL is subtracted. */
  public long nowMs(long ttlMs) {
    long recentMs = jumps.stream().filter(j -> j.ageMs() < ttlMs).mapToLong(Jump::sizeMs).sum();
    return nowMs - Math.max(0, recentMs);
  }

  /** Returns the time after the node has run for a while. */
  ExpiryTime after(long runMs) {
    return new ExpiryTime(
        nowMs + runMs, jumps.stream().map(j -> new Jump(j.sizeMs(), j.ageMs() + runMs)).toList());
  }

  /**
   * Returns the time after the clock was set. A step that returns towards an earlier time of this
   * node cancels the latest jumps. One that goes back further is kept until it is corrected, as
   * after each start of a machine without a battery.
   */
  ExpiryTime setTo(long newMs) {
    List<Jump> all = new ArrayList<>(jumps);
    long stepMs = newMs - nowMs;
    if (!all.isEmpty() && all.get(all.size() - 1).sizeMs() < 0) {
      stepMs += all.remove(all.size() - 1).sizeMs();
    }
    if (stepMs > 0 || -stepMs > all.stream().mapToLong(Jump::sizeMs).sum() + TOLERANCE_MS) {
      all.add(new Jump(stepMs, 0));
      stepMs = 0;
    }
    while (stepMs < 0 && !all.isEmpty()) {
      Jump latest = all.remove(all.size() - 1);
      stepMs += latest.sizeMs();
      if (stepMs > 0) {
        all.add(new Jump(stepMs, latest.ageMs()));
      }
    }
    if (all.size() > JUMPS_MAX) {
      mergeClosest(all);
    }
    return new ExpiryTime(newMs, all);
  }

  /** Adds one jump to the next, where that understates its age by the smallest factor. */
  private static void mergeClosest(List<Jump> all) {
    int best = 1;
    for (int i = 2; i < all.size() - 1; i++) {
      best = span(all, i) < span(all, best) ? i : best;
    }
    Jump older = all.remove(best);
    all.set(best, new Jump(older.sizeMs() + all.get(best).sizeMs(), all.get(best).ageMs()));
  }

  private static double span(List<Jump> all, int index) {
    return (all.get(index - 1).ageMs() + 1.0) / (all.get(index + 1).ageMs() + 1.0);
  }
}
