package io.sluice.confignode.core.metadata;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import java.util.List;
import java.util.Optional;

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
 * @param progress empty if the query was created below feature level 5 and has not run at level 4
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
    long dueAtMs,
    Optional<QueryProgress> progress) {
  /** Describes a query that has not run. */
  public ContinuousQuery(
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
    this(
        name,
        statement,
        zone,
        user,
        everyMs,
        startOffsetMs,
        endOffsetMs,
        discards,
        generation,
        dueAtMs,
        Optional.empty());
  }

  /** The first moment that is whole intervals away from {@code boundaryMs}, and not yet over. */
  public static long firstDueMs(long boundaryMs, long everyMs, long nowMs) {
    if (nowMs <= boundaryMs) {
      return boundaryMs;
    }
    long sinceMs = Math.floorMod(nowMs - boundaryMs, everyMs);
    return sinceMs == 0 ? nowMs : nowMs - sinceMs + everyMs;
  }

  /**
   * Returns whether a run is due. A query that has run does not wait for a clock that was set back.
   */
  public boolean isDue(long nowMs) {
    return nowMs >= dueAtMs || (hasRun() && dueAtMs - nowMs > everyMs) || request().isPresent();
  }

  /** Returns whether a run has reported its progress. */
  public boolean hasRun() {
    return progress.isPresent() && progress.get().results().stage() != ResultState.Stage.CREATED;
  }

  /** Returns the pending recomputation. */
  public Optional<ResultState.Recomputation> request() {
    return progress.flatMap(known -> known.results().request());
  }

  /** Returns the latest moment that is whole intervals away from the due time. */
  public long latestRunMs(long nowMs) {
    return nowMs - Math.floorMod(nowMs - dueAtMs, everyMs);
  }

  /** Returns the progress from which the next run continues. */
  public QueryProgress progressOrStart() {
    return progress.orElseGet(() -> QueryProgress.from(dueAtMs - startOffsetMs));
  }

  /** Returns whether the query runs, which it does until its user is dropped. */
  public boolean active() {
    return !user.isEmpty();
  }

  /** Returns this query detached from its user. No user can have the empty name. */
  public ContinuousQuery withoutUser() {
    return with("", dueAtMs, Optional.empty());
  }

  ContinuousQuery with(String owner, long nextAtMs, Optional<QueryProgress> reached) {
    return new ContinuousQuery(
        name,
        statement,
        zone,
        owner,
        everyMs,
        startOffsetMs,
        endOffsetMs,
        discards,
        generation,
        nextAtMs,
        reached);
  }

  /** Returns the records that restore this query. */
  List<MetadataRecord> asRecords() {
    var definition = new MetadataRecord.ContinuousQuerySet(with(user, dueAtMs, Optional.empty()));
    return progress.isEmpty()
        ? List.of(definition)
        : List.of(definition, new MetadataRecord.ContinuousQueryProgressSet(name, progress.get()));
  }
}
