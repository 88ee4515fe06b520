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
 * @param jumps the oldest comes first
 */
public record ExpiryTime(long nowMs, List<Jump> jumps) {
  public static final ExpiryTime UNKNOWN = at(TrustedTime.UNKNOWN);

  static final int JUMPS_MAX = 64;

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
    return nowMs - jumps.stream().filter(j -> j.ageMs() < ttlMs).mapToLong(Jump::sizeMs).sum();
  }

  /** Returns the time after the node has run for a while. */
  ExpiryTime after(long runMs) {
    return new ExpiryTime(
        nowMs + runMs, jumps.stream().map(j -> new Jump(j.sizeMs(), j.ageMs() + runMs)).toList());
  }

  /** Returns the time after the clock was set. A step back cancels the latest jumps. */
  ExpiryTime setTo(long newMs) {
    List<Jump> all = new ArrayList<>(jumps);
    if (newMs > nowMs) {
      all.add(new Jump(newMs - nowMs, 0));
    }
    for (long backMs = nowMs - newMs; backMs > 0 && !all.isEmpty(); ) {
      Jump latest = all.remove(all.size() - 1);
      if (latest.sizeMs() > backMs) {
        all.add(new Jump(latest.sizeMs() - backMs, latest.ageMs()));
      }
      backMs -= latest.sizeMs();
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
