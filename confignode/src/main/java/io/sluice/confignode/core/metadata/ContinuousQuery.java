package io.sluice.confignode.core.metadata;

/**
 * A SELECT INTO that runs again and again. A run due at T reads from {@code T - startOffsetMs} to
 * right before {@code T - endOffsetMs}.
 *
 * @param statement the whole CREATE statement, which DataNodes read again for each run
 * @param zone of the session that it came from
 * @param user with whose privileges it runs; empty after that user was dropped
 * @param everyMs between two runs
 * @param discards runs that are late are left out, else made up for
 * @param generation tells it from a dropped one of the same name
 * @param dueAtMs when the next run is; it moves on once that one has succeeded
 */
public record ContinuousQuery(
    String name,
    String statement,
    String zone,
    String user,
    long everyMs,
    long startOffsetMs,
    long endOffsetMs,
    boolean discards,
    long generation,
    long dueAtMs) {

  /** The first moment that is whole intervals away from {@code boundaryMs}, and not yet over. */
  public static long firstDueMs(long boundaryMs, long everyMs, long nowMs) {
    if (nowMs <= boundaryMs) {
      return boundaryMs;
    }
    long sinceMs = Math.floorMod(nowMs - boundaryMs, everyMs);
    return sinceMs == 0 ? nowMs : nowMs - sinceMs + everyMs;
  }

  /** When the run after the present one is due, given when that one ended. */
  public long nextDueMs(long nowMs) {
    long nextMs = dueAtMs + everyMs;
    return discards ? Math.max(nextMs, firstDueMs(nextMs, everyMs, nowMs)) : nextMs;
  }

  /** Returns whether the query runs, which it does until its user is dropped. */
  public boolean active() {
    return !user.isEmpty();
  }

  /** Returns this query detached from its user. No user can have the empty name. */
  public ContinuousQuery withoutUser() {
    return new ContinuousQuery(
        name,
        statement,
        zone,
        "",
        everyMs,
        startOffsetMs,
        endOffsetMs,
        discards,
        generation,
        dueAtMs);
  }

  ContinuousQuery due(long atMs) {
    return new ContinuousQuery(
        name,
        statement,
        zone,
        user,
        everyMs,
        startOffsetMs,
        endOffsetMs,
        discards,
        generation,
        atMs);
  }
}
