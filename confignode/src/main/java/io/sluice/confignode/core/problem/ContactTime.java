package io.sluice.confignode.core.problem;

/**
 * The time that has passed up to a contact with a sender, as far as it says something about the
 * pipe. An outage thus neither looks like a pause nor makes long pauses usual.
 *
 * @param atMs on a monotonic clock
 * @param gapMsMax the most that the time between two contacts counts; twice as much is an outage
 * @param currentMs since the previous contact, if the pipe was current at both
 * @param laggingMs since the previous contact, if the pipe was lagging then
 */
public record ContactTime(
    Phase phase, long atMs, long gapMsMax, long currentMs, long laggingMs, boolean endsOutage) {
  public static final ContactTime NONE = new ContactTime(Phase.EXCUSED, 0, 0, 0, 0, false);

  /** What a sender says about its pipe. */
  public enum Phase {
    CURRENT,
    LAGGING,

    /** It is stopped, refused, or paused by its schedule or its budget. */
    EXCUSED
  }

  /** Returns the time up to the next contact. */
  public ContactTime next(Phase reported, long nowMs, long nextGapMsMax) {
    long elapsedMs = Math.max(0, Math.min(nowMs - atMs, nextGapMsMax));
    return new ContactTime(
        reported,
        phase == Phase.EXCUSED ? nowMs : Math.max(atMs, nowMs),
        nextGapMsMax,
        phase == Phase.CURRENT && reported == phase ? elapsedMs : 0,
        phase == Phase.LAGGING ? elapsedMs : 0,
        nowMs - atMs > 2 * nextGapMsMax);
  }

  /**
   * Raises a limit so far that a single gap between rare heartbeats, which can hide an outage,
   * proves nothing.
   */
  public long atLeastTwoContacts(long limitMs) {
    return Math.max(limitMs, gapMsMax + limitMs / 2);
  }
}
