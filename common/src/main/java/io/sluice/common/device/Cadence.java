package io.sluice.common.device;

import java.util.Arrays;

/**
 * Learns how long the pauses between the readings of one source can be. Not thread-safe.
 *
 * <p>The limit is a multiple of the second longest recent pause, so that one failure does not delay
 * the report of the next. A pause beyond the limit is an outage and is not learned, unless only a
 * burst of readings separates it from a similar one. Nights therefore never become normal, but a
 * slower rhythm does.
 */
public final class Cadence {
  /** The limit of a source whose pauses are equal, as a multiple of its pause. */
  public static final int STEADY_FACTOR = 3;

  private static final int IRREGULAR_FACTOR = 6;
  private static final int EQUAL_CYCLES_MIN = 4;
  private static final int PAUSES_MIN = 16;

  /** Readings are noticed once a second. */
  private static final long JITTER_MS = 1_500;

  /** An irregular source must have shown its nights and a weekend. */
  private static final long IRREGULAR_AGE_MS = 8 * 86_400_000L;

  /** The time for which it has been observed is stored in these steps. */
  private static final long AGE_STEP_MS = 4 * 3_600_000L;

  /** A source that is active for longer is a machine that has working hours. */
  private static final long BURST_MS_MAX = 600_000;

  private static final int MEMORY_FACTOR = 200;
  private static final long MEMORY_MS_MAX = 28 * 86_400_000L;
  private static final int INHERITED_FACTOR = 10;
  private static final long NEVER = Long.MIN_VALUE;

  /** The two longest pauses of the present period, and those of the previous one. */
  private final long[] longest = new long[4];

  private long periodStartMs;
  private long longestMs;
  private long usualMs;
  private int pauses;

  private long firstMs = NEVER;
  private long lastMs;

  // The latest pause beyond the limit.
  private long outageMs;
  private long outageEndMs;

  /** The length of the latest cycle, which is a burst of readings and the pause after it. */
  private long cycleMs;

  private long burstMs;
  private int equalCycles;

  /** Since this time, each pause has been short or has continued the cycles. */
  private long evenSinceMs;

  private int evenPauses;
  private boolean watched;
  private long inheritedMs;
  private long inheritedForMs;
  private long inheritedAgeMs;

  /**
   * Watches the source from now on, with at least a limit that was learned earlier. That limit
   * applies until this cadence has seen ten times as much time.
   */
  public void inherit(long limitMs, long nowMs) {
    inherit(limitMs, Math.min(MEMORY_MS_MAX, INHERITED_FACTOR * limitMs), nowMs);
  }

  /** Like {@link #inherit(long, long)}, with the time for which the limit applies at least. */
  public void inherit(long limitMs, long forMs, long nowMs) {
    watched = true;
    inheritedMs = limitMs;
    inheritedForMs = forMs + (hasBegun() ? nowMs - firstMs : 0);
    lastMs = hasBegun() ? lastMs : nowMs;
  }

  /** Continues to learn about a source that an earlier process has not observed for long enough. */
  void inheritProgress(long limitMs, long ageMs, long nowMs) {
    inheritedMs = limitMs;
    inheritedForMs = MEMORY_MS_MAX;
    inheritedAgeMs = ageMs;
    if (!hasBegun()) {
      begin(nowMs);
    }
  }

  private void begin(long nowMs) {
    firstMs = nowMs;
    lastMs = nowMs;
    periodStartMs = nowMs;
    outageEndMs = nowMs;
    evenSinceMs = nowMs;
  }

  /**
   * Records a reading.
   *
   * @param limitMsMin the pause that the operator allows to every source
   */
  public void reading(long nowMs, long limitMsMin) {
    if (!hasBegun()) {
      begin(nowMs);
    } else if (nowMs > lastMs) {
      long pauseMs = nowMs - lastMs;
      if (isOverdue(nowMs, limitMsMin)) {
        outageEnded(pauseMs, nowMs, limitMsMin);
      } else {
        learn(pauseMs, nowMs, limitMsMin);
      }
    }
    lastMs = nowMs;
    boolean even = isEven(limitMsMin);
    if (!watched && !even && ageMs() >= Math.max(IRREGULAR_AGE_MS, generousMs())) {
      // Its longest pause may have been the only weekend so far.
      inherit(generousMs(), MEMORY_MS_MAX, nowMs);
    }
    watched |= even;
    if (nowMs - firstMs >= inheritedForMs && (pauses >= PAUSES_MIN || even)) {
      inheritedMs = 0;
    }
  }

  private long ageMs() {
    return inheritedAgeMs + (hasBegun() ? lastMs - firstMs : 0);
  }

  private long generousMs() {
    return Math.max(limitMs(), STEADY_FACTOR * longestMs);
  }

  /** Returns how long it has been observed, in coarse steps; 0 if that is not worth storing. */
  long storedAgeMs() {
    return ageMs() / AGE_STEP_MS * AGE_STEP_MS;
  }

  /** Returns a limit for {@link #inheritProgress} that also covers the present pause. */
  long storedProgressMs(long nowMs) {
    long seconds = Math.max(generousMs(), STEADY_FACTOR * (nowMs - lastMs)) / 1_000;
    return 1_000 * Long.highestOneBit(2 * Math.max(1, seconds) - 1);
  }

  private void outageEnded(long pauseMs, long nowMs, long limitMsMin) {
    boolean afterBurst = lastMs - outageEndMs <= Math.min(BURST_MS_MAX, pauseMs / 8);
    if (afterBurst && pauseMs <= 2 * outageMs && outageMs <= 2 * pauseMs) {
      learn(outageMs, nowMs, limitMsMin);
      learn(pauseMs, nowMs, limitMsMin);
    }
    outageMs = pauseMs;
    outageEndMs = nowMs;
  }

  private void learn(long pauseMs, long nowMs, long limitMsMin) {
    followCycles(pauseMs, nowMs, limitMsMin);
    pauses = Math.min(PAUSES_MIN, pauses + 1);
    boolean forgets = nowMs - periodStartMs >= Math.min(MEMORY_MS_MAX, MEMORY_FACTOR * longestMs);
    if (forgets) {
      System.arraycopy(longest, 0, longest, 2, 2);
      Arrays.fill(longest, 0, 2, 0);
      periodStartMs = nowMs;
    }
    longest[1] = Math.max(longest[1], Math.min(longest[0], pauseMs));
    longest[0] = Math.max(longest[0], pauseMs);
    longestMs = Math.max(longest[0], longest[2]);
    usualMs = Math.max(Math.min(longest[0], longest[2]), Math.max(longest[1], longest[3]));
  }

  private void followCycles(long pauseMs, long nowMs, long limitMsMin) {
    if (pauseMs < cycleMs / 8 && burstMs < cycleMs / 4) {
      burstMs += pauseMs;
      return;
    }
    long lengthMs = burstMs + pauseMs;
    boolean equal = Math.abs(lengthMs - cycleMs) <= cycleMs / 20 + JITTER_MS;
    equalCycles = equal ? Math.min(EQUAL_CYCLES_MIN, equalCycles + 1) : 0;
    cycleMs = lengthMs;
    burstMs = 0;
    if (equal || pauseMs <= limitMsMin / STEADY_FACTOR) {
      evenPauses = Math.min(PAUSES_MIN, evenPauses + 1);
    } else {
      evenSinceMs = nowMs;
      evenPauses = 0;
    }
  }

  /** Returns whether the readings have been frequent or periodic for longer than any pause. */
  boolean isEven(long limitMsMin) {
    return evenMs() >= Math.max(limitMsMin, longestMs)
        && (equalCycles >= EQUAL_CYCLES_MIN || evenPauses >= PAUSES_MIN);
  }

  long evenMs() {
    return hasBegun() ? lastMs - evenSinceMs : 0;
  }

  long firstMs() {
    return firstMs;
  }

  boolean hasBegun() {
    return firstMs != NEVER;
  }

  /** Returns whether there has been at most one reading. */
  boolean isOneOff() {
    return pauses == 0;
  }

  public boolean isWatched() {
    return watched;
  }

  /** Returns the time of the latest reading, or that at which a limit was inherited. */
  public long lastMs() {
    return lastMs;
  }

  /** Returns the longest normal pause, without the operator's minimum. */
  public long limitMs() {
    int factor = equalCycles >= EQUAL_CYCLES_MIN / 2 ? STEADY_FACTOR : IRREGULAR_FACTOR;
    return Math.max(inheritedMs, factor * usualMs);
  }

  /** Returns whether the source is watched and its present pause exceeds the limit. */
  public boolean isOverdue(long nowMs, long limitMsMin) {
    return watched && nowMs - lastMs > Math.max(limitMsMin, limitMs());
  }

  /**
   * Returns the limit for storage and for reports, which changes rarely.
   *
   * @param storedMs the previous result, or 0
   * @return 0 if the operator's minimum is enough
   */
  public long storedLimitMs(long storedMs, long limitMsMin) {
    long limitMs = limitMs();
    if (limitMs <= Math.max(storedMs, limitMsMin) && limitMs >= storedMs / 4) {
      return storedMs;
    }
    return limitMs <= limitMsMin ? 0 : (limitMs + limitMs / 8) / 1_000 * 1_000;
  }
}
