package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;

/** Statements about queries that the cluster runs again and again. */
public sealed interface ContinuousQueryStatement extends Statement {
  /**
   * CREATE CQ name [RESAMPLE ...] [TIMEOUT POLICY ...] BEGIN SELECT ... INTO ... END. A run that is
   * due at a moment T reads from {@code T - startOffsetMs} to right before {@code T - endOffsetMs}.
   *
   * @param everyMs between two runs
   * @param boundaryMs a moment at which one is due; the first, if it is yet to come
   * @param discards runs that are late are left out, else made up for
   * @param query of all times: {@link Select#within} makes that of one run
   * @param text the whole statement as it was written
   */
  record Create(
      String name,
      long everyMs,
      long boundaryMs,
      long startOffsetMs,
      long endOffsetMs,
      boolean discards,
      SelectInto query,
      String text)
      implements ContinuousQueryStatement {}

  record Drop(String name) implements ContinuousQueryStatement {}

  /**
   * RECOMPUTE CQ name [FORCE] WHERE time range.
   *
   * @param force whether windows that have lost rows are computed from the remaining ones
   */
  record Recompute(String name, TimeRange times, boolean force)
      implements ContinuousQueryStatement {}

  record Show() implements ContinuousQueryStatement {}
}
