package io.sluice.common.time;

import java.util.List;

/**
 * The time of day for decisions that lose data: whether points have expired, whether something is
 * too old to keep. A wall clock may be wrong by decades until somebody corrects it, so it counts
 * only once it has kept step with the monotonic clock for a stated time, since the start and since
 * its last step. Until then the last trusted time advances with the monotonic clock. A wall clock
 * that is behind it counts at once, since an earlier time makes nothing expire. A clock that stays
 * wrong is trusted too, so {@link ExpiryTime} delays the effect of each jump. Thread-safe.
 */
public final class TrustedTime {
  /** No time is trusted yet: nothing is too old. Below every time stamp. */
  public static final long UNKNOWN = Long.MIN_VALUE;

  /** A smaller difference within {@link #REFERENCE_MS_MAX} is an adjustment, or a leap second. */
  static final long STEP_MS_MIN = 1_001;

  static final long REFERENCE_MS_MAX = 60_000;

  /** 2020-01-01: a clock that reads less has never been set. */
  static final long SET_FROM_MS = 1_577_836_800_000L;

  private final WallClock wall;
  private final MonotonicClock elapsed;
  private final long steadyMs;

  /** Wall clock minus monotonic clock, as of {@link #leadAtMs}. */
  private long leadMs;

  private long leadAtMs;

  /** When the wall clock last stepped, on the monotonic clock. */
  private long steadySinceMs;

  /** An upper bound of the trusted time, minus the monotonic clock, with which it advances. */
  private long boundLeadMs;

  private boolean known;

  /**
   * The jumps of the trusted time, with their ages at {@link #jumpsAtMs} on the monotonic clock.
   */
  private List<ExpiryTime.Jump> jumps;

  private long jumpsAtMs;

  /**
   * @param steadyMs for how long the wall clock must have kept step. With 0, its jumps count at
   *     once.
   * @param last what {@link #expiryTime} was some time before this process started
   * @param aheadMs by how much the wall clock is ahead of another machine's. It counts as a jump if
   *     there is no last time.
   */
  public TrustedTime(
      WallClock wall, MonotonicClock elapsed, long steadyMs, ExpiryTime last, long aheadMs) {
    this.wall = wall;
    this.elapsed = elapsed;
    this.steadyMs = steadyMs;
    this.steadySinceMs = elapsed.nowMs();
    this.leadAtMs = steadySinceMs;
    this.leadMs = wall.nowMs() - steadySinceMs;
    this.known = last.isKnown();
    this.boundLeadMs = known ? last.nowMs() - steadySinceMs : leadMs - Math.max(0, aheadMs);
    this.jumps = last.jumps();
    this.jumpsAtMs = steadySinceMs;
  }

  /**
   * How the wall clock stands.
   *
   * @param steady whether it is trusted
   * @param wallMs what it reads
   * @param steadySinceMs since when it has kept step, on the monotonic clock
   */
  public record Standing(boolean steady, long wallMs, long steadySinceMs) {}

  /** Returns the trusted time with the jumps that it includes. */
  public synchronized ExpiryTime expiryTime() {
    Reading now = read();
    if (!known) {
      return ExpiryTime.UNKNOWN;
    }
    ExpiryTime bound = bound(now.atMs());
    return bound.setTo(Math.min(now.wallMs(), bound.nowMs()));
  }

  private ExpiryTime bound(long atMs) {
    return new ExpiryTime(jumpsAtMs + boundLeadMs, jumps).after(atMs - jumpsAtMs);
  }

  /**
   * For hiding expired points, which is undone when the clock is corrected: like {@link
   * #expiryTime}, but while that is unknown, the time that the wall clock had when this process
   * started goes on.
   */
  public synchronized long shownMs() {
    Reading now = read();
    return Math.min(now.wallMs(), now.atMs() + boundLeadMs);
  }

  public synchronized Standing standing() {
    Reading now = read();
    return new Standing(steady(now), now.wallMs(), steadySinceMs);
  }

  /**
   * @param atMs on the monotonic clock
   */
  private record Reading(long wallMs, long atMs) {}

  private Reading read() {
    long beforeMs = elapsed.nowMs();
    long wallMs = wall.nowMs();
    long afterMs = elapsed.nowMs();
    follow(wallMs - afterMs, wallMs - beforeMs, afterMs);
    Reading now = new Reading(wallMs, afterMs);
    if (steady(now)) {
      long boundMs = afterMs + boundLeadMs;
      if (steadyMs == 0) {
        jumps = List.of();
      } else if (boundMs >= SET_FROM_MS && Math.abs(wallMs - boundMs) >= STEP_MS_MIN) {
        jumps = bound(afterMs).setTo(wallMs).jumps();
        jumpsAtMs = afterMs;
      }
      boundLeadMs = wallMs - afterMs;
      known = true;
    } else if (!known) {
      boundLeadMs = Math.min(boundLeadMs, wallMs - afterMs);
    }
    return now;
  }

  /**
   * Updates the lead, which lies between both bounds: a thread that is suspended between two
   * readings must not take that for a step.
   */
  private void follow(long leastMs, long mostMs, long nowMs) {
    long nearestMs = Math.max(leastMs, Math.min(mostMs, leadMs));
    if (Math.abs(nearestMs - leadMs) >= STEP_MS_MIN) {
      steadySinceMs = nowMs;
    } else if (nowMs - leadAtMs < REFERENCE_MS_MAX) {
      return;
    }
    leadMs = nearestMs;
    leadAtMs = nowMs;
  }

  private boolean steady(Reading now) {
    return now.wallMs() >= SET_FROM_MS && now.atMs() - steadySinceMs >= steadyMs;
  }
}
