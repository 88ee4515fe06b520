package io.sluice.datanode.continuous.core;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import java.util.List;

/** What has happened to the series that a query reads. */
public interface SourceFacts {
  List<Loss> losses(SeriesKey series);

  /** Returns the losses of the series in a group that no longer exist. */
  List<Loss.Reset> departures(PathPattern group);

  /** Returns the ranges of the corrections since the previous run. */
  TimeSet corrections(SeriesKey series);

  /** Returns a range with the times that a sender has completed since the previous run. */
  TimeRange completed(SeriesKey series) throws StatusException;

  Rows rows();

  /** Questions about the present rows, each of which reads a region. */
  interface Rows {
    /** Returns the windows in a range in which a series has rows. */
    TimeSet windows(SeriesKey series, WindowGrid grid, TimeRange windows) throws StatusException;

    /**
     * Returns the first timestamp, even if a TTL hides it, or {@link Long#MAX_VALUE} if there is
     * none.
     */
    long first(SeriesKey series) throws StatusException;

    /**
     * Returns whether no other cluster writes the series, which would deliver its rows again after
     * a restore.
     */
    boolean areLocal(SeriesKey series) throws StatusException;
  }
}
