package io.sluice.sync.receiver.port;

import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import java.util.List;

/** Reads what the receiving cluster stores. Checks no privileges. Calls may block. Thread-safe. */
public interface TargetHistory {
  /** Returns the series below a path, in any order. */
  List<StoredSeries> seriesBelow(String prefix) throws TargetUnavailableException;

  /**
   * Returns the first unexpired points of a series in a time range.
   *
   * @return a POINTS frame, or a refusal if the points cannot be sent
   */
  Frame.FromReceiver points(Frame.PointsWanted wanted) throws TargetUnavailableException;
}
