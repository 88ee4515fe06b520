package io.sluice.datanode.statement.running;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A query, from its statement until its last row is fetched. One call at a time works on it,
 * perhaps with several threads; other calls may list and kill it.
 */
public final class RunningQuery {
  private static final int STATEMENT_CHARS_MAX = 1_000;

  private final RunningQueries all;
  private final Supplier<String> statement;
  private final MonotonicClock clock;
  private final long beganMs;

  /** Null until the query has read rows. */
  private volatile Listing listing;

  private volatile boolean killed;

  /**
   * @param statement cut to a length fit for a table
   */
  record Listing(String id, long startedAtMs, String statement) {}

  RunningQuery(RunningQueries all, Supplier<String> statement, MonotonicClock clock, long beganMs) {
    this.all = all;
    this.statement = statement;
    this.clock = clock;
    this.beganMs = beganMs;
  }

  Listing listing() {
    return listing;
  }

  long elapsedMs() {
    return clock.nowMs() - beganMs;
  }

  /**
   * To be called before each read of a region.
   *
   * @throws StatusException 715 when it was killed
   */
  void reads() throws StatusException {
    check();
    if (listing == null) {
      list();
    }
  }

  /** Adds the query to the list once, though several threads may read for it. */
  private synchronized void list() {
    if (listing == null) {
      String text = statement.get();
      listing =
          all.add(
              this,
              text.length() <= STATEMENT_CHARS_MAX
                  ? text
                  : text.substring(0, STATEMENT_CHARS_MAX) + "...");
    }
  }

  void check() throws StatusException {
    if (killed) {
      throw killed().orElseThrow();
    }
  }

  /** Returns the error of a query that has been killed. */
  Optional<StatusException> killed() {
    return killed
        ? Optional.of(
            new StatusException(StatusCode.QUERY_WAS_KILLED, "Query was killed by others"))
        : Optional.empty();
  }

  /** Ends the query at its next file or block of rows. */
  public void kill() {
    killed = true;
  }

  /** Removes the query when no rows will be fetched any more. May be called again. */
  public void end() {
    Listing known = listing;
    if (known != null) {
      all.remove(known.id());
    }
  }
}
