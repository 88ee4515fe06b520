package io.sluice.datanode.continuous.core;

import io.sluice.common.continuous.SkippedWindows.Cause;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;

/** Rows that a series no longer has, although they were right. */
public sealed interface Loss {
  /** Returns a range that contains the lost rows. */
  TimeRange rows();

  Cause cause();

  /** A cleanup, {@code drop_oldest} or a TTL has removed the rows from their files. */
  record Removed(Cause cause, TimeRange rows) implements Loss {}

  /** A TTL hides these times, but has not removed any file. */
  record Hidden(TimeRange rows) implements Loss {
    @Override
    public Cause cause() {
      return Cause.EXPIRED;
    }
  }

  /** A restore has lost the rows of a period, whose results another cluster may have. */
  record Restored(TimeRange rows) implements Loss {
    @Override
    public Cause cause() {
      return Cause.RESTORED;
    }
  }

  /**
   * The series was deleted or emptied. It counts again wherever it gets new rows.
   *
   * @param until the windows that end by this time can have been computed with its rows
   * @param beforeQuery whether the query has never read these rows
   * @param correctedSince the ranges of the corrections that have followed and are not yet applied
   */
  record Reset(TimeRange rows, long until, boolean beforeQuery, TimeSet correctedSince)
      implements Loss {
    @Override
    public Cause cause() {
      return Cause.DELETED;
    }
  }
}
